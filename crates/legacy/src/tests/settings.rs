use clap::Parser;
use proptest::prelude::*;

use crate::flags::{OldDrillFlags, OldProxyFlags, OldServidorFlags, mebibytes};

#[derive(Parser, Debug)]
struct All {
    #[command(flatten)]
    proxy: OldProxyFlags,
    #[command(flatten)]
    servidor: OldServidorFlags,
    #[command(flatten)]
    drill: OldDrillFlags,
}

#[test]
fn old_flags_are_accepted_unless_that_would_weaken_privacy() {
    let line = "x --subscriptions open --drill-hooks true --drill-listen 127.0.0.1:9101 --freeze 3s";
    assert_eq!(All::try_parse_from(line.split(' ')).unwrap().drill.freeze.unwrap().as_secs(), 3);
    let refused = All::try_parse_from(["x", "--subscriptions=strict"]).unwrap_err().to_string();
    assert!(refused.contains("--mode strict"), "{refused}");
}

#[test]
fn sizes_may_have_the_old_units() {
    assert_eq!(["2048", "2048Mi", "2Gi", "2097152Ki"].map(mebibytes), [Ok(2048); 4]);
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn only_numbers_are_sizes(text in "[0-9]{0,21}(Gi|\\PC{0,3})") {
        let number = text.trim_end_matches(['K', 'M', 'G', 'i']).parse::<u64>();
        prop_assert!(mebibytes(&text).is_err() || number.is_ok());
    }
}
