use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::packing::{gzipped, tarred, wrapped};
use super::*;

const PIECES: &str = "*¦__¦_¦~¦~~~¦`¦```¦[¦]¦](¦)¦]: ¦![¦\"¦\\¦,¦{¦<¦>¦|¦&gt;¦&#1;¦&¦\n¦\n¦\r¦\t¦ ¦+ ¦# ¦:¦é¦田¦\0¦\u{fdd0}¦\
                      @¦@ana¦~general¦<@U1>¦<#G1>¦<@¦https://a.example¦?t=¦xox¦pub_secret=¦slack-files.com/¦-¦1¦\
                      https://a.slack.com/archives/C1¦/p1¦/¦<tel:";
const KEYS: &str = "id name username user users text message type subtype thread_ts create_at blocks elements rows \
                    attachments files file comment reactions replies props members profile teams channels topic pins url";
const WORDS: &str = "rich_text table user channel emoji link file_comment U1 C1 ana general t";

pub(super) fn config() -> ProptestConfig {
    let config = papo_fuzz::cases(200);
    let rng_seed = if config.rng_seed == RngSeed::Random { RngSeed::Fixed(1) } else { config.rng_seed };
    ProptestConfig { rng_seed, ..config }
}

fn text() -> impl Strategy<Value = String> {
    vec(select(Vec::from_iter(PIECES.split('¦'))), 0..24).prop_map(|pieces| pieces.concat())
}

fn object(value: impl Strategy<Value = Value>) -> impl Strategy<Value = Value> {
    vec((select(Vec::from_iter(KEYS.split_whitespace())), value), 0..12).prop_map(Value::from_iter)
}

fn record() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        text().prop_map(Value::from),
        select(Vec::from_iter(WORDS.split(' '))).prop_map(Value::from),
        any::<Option<i8>>().prop_map(Value::from),
    ];
    object(leaf.prop_recursive(4, 64, 4, |inner| {
        prop_oneof![object(inner.clone()), vec(inner, 0..3).prop_map(Value::from)]
    }))
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn no_record_is_fatal(mut record in record()) {
        record["ts"] = "50".into();
        let export = open_slack(&json!({"users.json": [record], "dms.json": [record], DAY: [record]}));
        prop_assert!(messages(&export).len() == 1 || count(&export.notes.left_out, "records") > 0);
        let kinds = json!({"user": record, "channel": record, "direct_channel": record, "emoji": record});
        messages(&open(lines(&json!([kinds, post(record)]))));
    }

    #[test]
    fn any_text_arrives_without_its_secrets(before in text(), after in text()) {
        let text = format!("{before}xoxb-1-SECRET{after}");
        let slack = open_slack(&json!({DAY: [{"ts": "1", "text": text}]}));
        for export in [slack, open(lines(&json!([post(json!({"message": text}))])))] {
            let shown = texts(&export).remove(0);
            prop_assert!(!shown.contains("SECRET") && !shown.contains("LAYOFFS"), "{shown}");
        }
    }

    #[test]
    fn corrupted_exports_are_read_or_refused(corruptions in papo_fuzz::corruptions()) {
        let day = r#"[{"ts": "1.5", "text": "\ud83d\ude00 é <@U1>"}, {"ts": "2", "thread_ts": "1.5"}]"#;
        let lines = lines(&json!([post(json!({"replies": [{"create_at": 7}]}))]));
        let corrupted = |bytes: &[u8]| papo_fuzz::corrupted(bytes, day.as_bytes(), &corruptions);
        let mut all = workspace(&json!({}));
        all.push((DAY.to_owned(), corrupted(day.as_bytes())));
        messages(&open(zipped(&all)));
        let packages = [zipped(&all), lines.into_bytes(), tarred(&all), gzipped(&tarred(&all)), wrapped(zipped(&all))];
        for bytes in packages.map(|it| corrupted(&it)) {
            if let Ok(Some(export)) = try_open(input(&bytes)) {
                messages(&export);
            }
        }
    }
}
