//! The settings for files reach the servidores.

use papo_kit::s3::S3;

use super::*;

#[test]
fn the_servidores_get_the_limits_the_bucket_and_the_address_of_the_page() {
    let Some(server) = S3::start() else { return };
    let home = tempfile::tempdir().expect("a directory");
    let bucket = format!("--files-bucket={}", server.address("files"));
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1", "--max-file-size=1MiB", &bucket]);
    server.variables().iter().for_each(|(name, value)| local.papo.set_variable(name, value));
    local.start();
    let ana = local.settle("login", &json!({"user": "ana"})).data["session"].clone();

    assert_eq!(local.settle("storage", &json!({"session": ana})).data["max_file_size"], 1 << 20);
    let file = local.settle("upload", &json!({"session": ana, "name": "a", "size": 0})).data["file"].clone();
    let url = format!("http://127.0.0.1:{}/api/v1/files/{}", local.lowest + 4, file.as_str().expect("an id"));
    assert_eq!(local.settle("file", &json!({"session": ana, "file": file})).data["url"], url);
    until("the servidor has reached the bucket", PATIENCE, || {
        let log = fs::read_to_string(local.data.join("logs/servidor-1.log")).expect("a log");
        log.contains("the bucket for files answers").then_some(())
    });
    local.stop();
}

#[test]
fn a_wrong_size_ends_papo_with_its_cause() {
    let home = tempfile::tempdir().expect("a directory");
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1", "--max-file-size=big"]);
    local.papo.start();
    let end = until("papo ends", PATIENCE, || local.papo.ended());
    assert!(end != ProcessExit::Exited(0) && local.log().contains("--max-file-size"), "{}", local.log());
}
