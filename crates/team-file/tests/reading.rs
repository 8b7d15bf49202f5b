//! What a file may say by itself. `papo apply` is tested against a real chat in `testing/processes`.

use std::io;

use papo_team_file::{Team, TokenSource, read_text};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

const DIGITS: &str = "8c1f0e6b7a35d94210fe7c58b3a6d2947e01b5c3";
const FILE: &str = r##"name: Acme
registration: invite
retention_days: off
groups:
  sre: [ana, rui@example.org, 007]
channels:
  2027:
  "#incidents":
    subject: |
      What is broken now
    private: true
    handle: "@oncall"
    groups: [SRE]
    retention_days: 90
bots:
  deploy: {channels: [2027], token: {file: papo_}}
webhooks:
  alerts:
    channel: incidents
    token: {secret: hook_}
    expect_every: 300
"##;

/// The name of a token's file or Secret begins its text. One without digits gets random ones.
fn read(text: &str) -> Result<Team, String> {
    let token = |source: &TokenSource| {
        let (TokenSource::File(path) | TokenSource::Secret(path)) = source;
        let name = path.iter().next().unwrap_or_default().to_string_lossy();
        let text = if name.ends_with('_') { format!("{name}{DIGITS}\r\n") } else { name.into_owned() };
        if text == "missing" { Err(io::ErrorKind::NotFound.into()) } else { Ok(text) }
    };
    Team::read(text, &token).map_err(|all| all.iter().map(|mistake| format!("{mistake}\n")).collect())
}

#[test]
fn a_file_is_read_alike_however_an_editor_has_saved_it() {
    let windows = format!("\u{feff}{}", FILE.replace('\n', "\r\n"));
    let utf16: Vec<_> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let expected = format!("{:?}", read(FILE).unwrap());
    for bytes in [windows.as_bytes(), &utf16, FILE.trim_end().as_bytes()] {
        assert_eq!(format!("{:?}", read(&read_text(bytes).unwrap()).unwrap()), expected);
    }
    assert!(!expected.contains(DIGITS));
    assert!(read_text(&b"name: Ca\xe7a"[..]).is_err() && read_text(io::repeat(b' ')).is_err());
}

#[test]
fn each_mistake_names_its_line_and_its_cause_but_no_token() {
    let pasted = format!("token: hook_{DIGITS}");
    for (right, wrong, line, cause) in [
        ("private: true", "privat: true", 11, "privat"),
        ("private: true", "private: maybe", 11, "bool"),
        ("invite", "invitation", 2, "closed"),
        ("retention_days: 90", "retention_days: 0", 14, "above 0"),
        ("retention_days: 90", "retention_days: 7776000", 14, "36500"),
        ("  2027:", "  Incidents:", 8, "line 7"),
        ("  2027:", "  2027:\n  2027:", 8, "2027"),
        ("\"@oncall\"", "here", 12, "everybody"),
        ("\"@oncall\"", "Deploy", 16, "line 12"),
        ("[SRE]", "[ops]", 13, "no group"),
        ("[SRE]", "SRE", 13, "list"),
        ("private: true", "private: true\n    default: true", 12, "default"),
        ("[2027]", "[general]", 16, "add the channel"),
        ("channel: incidents", "channel: #incidents", 18, "comment"),
        ("{secret: hook_}", "{secret: papo_}", 20, "`hook_` and 40 hex digits"),
        ("{secret: hook_}", "{secret: ../hook_}", 20, "either a `file`"),
        ("{secret: hook_}", "{file: missing}", 20, "cannot read"),
        ("{secret: hook_}", "{file: hook_0123456789abcdef0123456789abcdef01234567}", 20, "not random"),
        ("{secret: hook_}", "{file: hook_8c1f0e6b7a35d948c1f0e6b7a35d948c1f0e6b7a}", 20, "not random"),
        ("{secret: hook_}", "{file: hook_deadbeefcafebabefeedfacedecadeaddedbeadd}", 20, "not random"),
        ("token: {secret: hook_}", &pasted, 20, "token"),
        ("webhooks:", "webhooks:\n  same: {channel: 2027, token: {file: hook_}}", 21, "line 18"),
        (FILE, "# Nothing yet.\n", 1, "empty"),
    ] {
        let said = read(&FILE.replace(right, wrong)).expect_err(wrong);
        let is_named = said.lines().any(|it| it.starts_with(&format!("{line}: ")) && it.contains(cause));
        assert!(is_named && !said.contains(DIGITS), "{wrong}: {said}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_file_causes_no_panic(at in 0..FILE.len(), cut in 0..20_usize, text in r#"(&a |\*a|<<: |!x |- |[\n:,"'\[\]{}#@|>~ ]|\PC){0,6}"#) {
        let damaged = [&FILE[..at], &text, FILE.get(at + cut..).unwrap_or_default()].concat();
        prop_assert!(read(&damaged).err().is_none_or(|said| !said.is_empty()));
    }

    #[test]
    fn a_random_token_is_not_weak(digits in "[0-9a-f]{40}") {
        let text = FILE.replace("{secret: hook_}", &format!("{{file: hook_{digits}}}"));
        prop_assert!(read(&text).is_ok());
    }
}
