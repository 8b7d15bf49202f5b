use papo_fuzz::{Counting, peak_of};

use super::*;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[test]
fn a_day_is_sorted_in_less_memory_than_its_size() {
    const MESSAGES: u64 = 6000;
    let link = format!("https://a.example/{}", "a".repeat(4000));
    let message =
        |number| format!(r#"{{"ts":{},"file":{{"url_private":"{link}"}}}}"#, 1 + number * 7 % MESSAGES);
    let day = format!("[{}]", Vec::from_iter((0..MESSAGES + 9).map(message)).join(","));
    let [folder, scratch] = [(); 2].map(|()| tempfile::tempdir().expect("a folder"));
    unpack(&workspace(&json!({DAY: day})), folder.path());
    let options = Options {
        scratch: vec![scratch.path().join("missing"), scratch.path().into()],
        ..Options::default()
    };
    let (export, peak) = peak_of(|| Export::open(Input::Folder(folder.path().into()), &options, &mut |_| {}));
    let export = export.expect("it is sound").expect("an export");
    assert!(peak < 20 << 20, "{peak} bytes");
    assert_eq!(std::fs::read_dir(scratch.path()).expect("a folder").count(), 0);
    for _ in 0..2 {
        assert!(messages(&export).iter().map(|it| it.id.time.as_micros() / 1_000_000).eq(1..=MESSAGES));
    }
}
