use proptest::prelude::*;

use super::*;

fn people() -> Vec<Person> {
    let person = |(key, name, role): (&str, &str, Role)| Person {
        key: key.to_owned(),
        name: name.to_owned(),
        email: Some(format!("{key}@example.org")),
        role,
        ..Person::default()
    };
    let member = Role::Member;
    [
        ("U0", "ana", member),
        ("U1", "zé", member),
        ("U2", "rui", member),
        ("U3", "rui", member),
        ("B4", "slack", Role::Bot),
    ]
    .map(person)
    .into()
}

#[test]
fn every_way_to_save_a_table_reads_the_same() {
    let expected = Table { accounts: [(0, "lima".into()), (1, "josé".into())].into(), unknown: Vec::new() };
    for text in [
        "ana,lima\nzé,josé",
        "U0;lima\r\nu1@EXAMPLE.org;josé\r\n;\r\n",
        "@Ana\t'@lima\rZÉ\t@josé\r",
        "sep=:\nana:lima\nzé:josé\n",
        "ana , \"lima\"\n\nzé,josé,\"two\nlines\"\nU0,Lima\nU2,\n",
        "From Slack, to Papo, in May;;\n;;\n;Slack;Papo\n;ana;lima\n;zé;josé\n",
        "Our people\n,ana,,lima\n,zé,,josé\n",
        "Conta,Pessoa\nlima,ana\njosé,zé\n",
        "Slack account,Account\nana,lima\nzé,josé\n",
        "Manager,Full name,E-mail,Papo name\nzé,Ana Lima,u0@example.org,lima\nana,José,u1@example.org,josé\n",
    ] {
        let marked = format!("\u{feff}{text}");
        for bytes in [
            text.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            encoding_rs::WINDOWS_1252.encode(text).0.into_owned(),
        ] {
            assert_eq!(read(&bytes, &people()).as_ref(), Ok(&expected), "{text:?} as {bytes:?}");
        }
    }
}

#[test]
fn rows_that_name_nobody_are_listed() {
    let table = read(b"eva@papo.example,eva\nana,lima\n\nU2 rui\n", &people()).expect("it is a table");
    assert_eq!(table.unknown, ["eva@papo.example (line 1)", "U2 rui (line 4)"]);
    assert_eq!(table.accounts, [(0, "lima".into())].into());
}

#[test]
fn errors_name_the_line_and_the_cause() {
    for (text, expected) in [
        (
            "ana,a\r\n\r\nrui,b",
            r#"line 3: "rui" fits several people of the export; write one of ["U2@example.org", "U3"#,
        ),
        ("ana,a,\"x\ny\"\nU0,b", r#"line 3: an earlier line gives "U0" the account "a""#),
        ("sep=;\nana;a\nzé", "line 3: a person and an account"),
        ("ana,a\n,b", "line 2: a person and an account"),
        ("ana\nzé", "line 1: a person and an account"),
        ("ana,a,\"note\nzé,b\n", "line 1: a quotation mark"),
        ("user,papo name,papo role\nana,a,admin", "line 1: the columns are unclear"),
        ("Papo, May\nana,zé", "line 1: the columns are unclear"),
        ("lima,U0", "line 1: the columns seem swapped"),
        ("ana lima", "no line has"),
        ("", "no line has"),
        ("PK\x03\x04\x14\0", "this is not a text file"),
    ] {
        let error = read(text.as_bytes(), &people()).expect_err(text).to_string();
        assert!(error.starts_with(expected), "{text:?}: {error}");
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(512))]

    #[test]
    fn no_bytes_cause_a_panic_or_an_empty_account(
        text in "(sep=)?(ana|zé|rui|U2|papo|slack|[,;\t]|[\r\n]|[\" @]|.){0,24}",
        tail in prop::collection::vec(any::<u8>(), 0..4),
    ) {
        if let Ok(table) = read(&[text.as_bytes(), &tail].concat(), &people()) {
            prop_assert!(table.accounts.values().all(|account| !account.is_empty()));
        }
    }

    #[test]
    fn notes_in_a_further_column_change_nothing(
        rows in prop::collection::btree_map(0..4_usize, ("[a-z]{1,8}", "(papo|[,;\t\n\" x]){0,8}"), 1..4),
        separator in prop::sample::select(&b",;\t"[..]),
    ) {
        let mut writer = csv::WriterBuilder::new().delimiter(separator).from_writer(Vec::new());
        for (id, (account, note)) in &rows {
            writer.write_record([&format!("U{id}"), account, note])?;
        }
        let accounts = rows.into_iter().map(|(id, (account, _))| (id, account)).collect();
        prop_assert_eq!(read(&writer.into_inner()?, &people())?, Table { accounts, unknown: Vec::new() });
    }
}
