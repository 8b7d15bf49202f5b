//! Files, through a real cluster.

use std::fs;

use papo_kit::Terminal;
use papo_kit::cluster::{Cluster, PATIENCE, Shape, local};

use crate::cluster::{ask, cluster, command, script, store};
use crate::harness::{Client, until};

/// One pixel.
const GIF: &[u8] = b"GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;";

/// Writes a file, no two chunks of which are equal.
fn write(cluster: &Cluster, name: &str, size: usize) -> Vec<u8> {
    let mut bytes = (0..251).collect::<Vec<u8>>().repeat(size / 251 + 1);
    bytes.truncate(size);
    fs::write(cluster.folder().join(name), &bytes).expect("it is written");
    bytes
}

fn read(cluster: &Cluster, name: &str) -> Vec<u8> {
    fs::read(cluster.folder().join(name)).expect("it was saved")
}

#[test]
fn programs_and_people_send_and_fetch_files() {
    let mut cluster = cluster();
    let report = write(&cluster, "my report.bin", 600_000);
    write(&cluster, ".profile", 0);
    let [mut ana, mut bia] = ["ana", "bia"].map(|user| script(&cluster, user, user));
    let index = store(&mut ana, "/upload @bia my\\ report.bin .profile -- the numbers")["index"].clone();
    let message = bia.event("message");
    assert_eq!([&message["caption"], &message["files"][0]["name"]], ["the numbers", "my report.bin"]);
    bia.write(&format!(
        "/download ^{index} inbox\n/download {} inbox\n",
        message["files"][0]["url"].as_str().expect("a link")
    ));
    (0..3).for_each(|_| drop(bia.event("saved")));
    assert!(
        ["inbox/my report.bin", "inbox/my report (1).bin"].iter().all(|name| read(&cluster, name) == report)
    );
    assert!(read(&cluster, "inbox/_.profile").is_empty());

    let second = store(&mut ana, "/upload @bia my\\ report.bin .profile")["index"].clone();
    fs::remove_dir_all(cluster.data(&cluster.servidores()[0]).join("files/0")).expect("it has the chunks");
    let error = ask(&mut ana, &format!("/download ^{second} rest"), "error");
    assert!(error["reason"] == "file_lost" && error["text"].to_string().contains("my report.bin"), "{error}");
    assert!(read(&cluster, "rest/_.profile").is_empty());

    let huge = fs::File::create(cluster.folder().join("huge")).expect("it is created");
    huge.set_len(1 << 30).expect("it takes no room");
    for (line, reason, text) in [
        ("/upload huge", "file_too_large", "100 MiB"),
        ("/avatar huge", "file_too_large", "1 MiB"),
        ("/upload ana/users/ana.json", "protected", "ana.json"),
        ("/upload password", "protected", "password"),
        ("/upload #nowhere .profile", "no_such_channel", "channel"),
    ] {
        let error = ask(&mut ana, line, "error");
        assert!(error["reason"] == reason && error["text"].to_string().contains(text), "{line}: {error}");
    }

    fs::write(cluster.folder().join("me.gif"), GIF).expect("it is written");
    assert_eq!(ask(&mut ana, "/avatar my report.bin", "answer")["reason"], "not_a_picture");
    for (line, has_picture) in [("/avatar me.gif", true), ("/avatar -", false)] {
        store(&mut ana, line);
        assert_eq!(ask(&mut ana, "/people", "people")["people"][0]["avatar"].is_string(), has_picture);
    }

    let mut caio = Terminal::start(command(&cluster, "caio", "caio"), PATIENCE);
    caio.see("caio@#geral> ");
    caio.type_in("/upload me.g\tme\r");
    caio.see("✓");
    caio.type_in("/history\r");
    caio.see("📎 me.gif");
    cluster.process("broker-1").stop();
    caio.type_in("/upload my report.bin\r");
    caio.see("↑ my report.bin 0%");
    caio.type_in("/cancel\r");
    caio.see("stopped: the message was not sent");
}

#[test]
fn a_piped_upload_outlasts_its_input_its_broker_and_the_coordinator() {
    let shape = Shape { servidores: 3, newcomers: 0, brokers: 2, proxies: 1 };
    let mut cluster = Cluster::start_as(shape, &std::env::temp_dir());
    fs::write(cluster.folder().join("password"), "a good password").expect("it is written");
    let video = write(&cluster, "video.bin", 8 << 20);
    let coordinator = cluster.coordinator();
    script(&cluster, "bia", "bia");
    let mut command = command(&cluster, "ana", "ana");
    command.args(["--broker", &local(cluster.port("broker-2")).to_string()]);
    let mut ana = Client::start(command);
    ana.write("/upload video.bin\n/download inbox\n");
    ana.close_input();

    let chunks = cluster.data(&coordinator).join("files");
    until("the first chunk", || fs::read_dir(&chunks).is_ok_and(|mut entries| entries.next().is_some()));
    for name in ["broker-1", &coordinator] {
        cluster.process(name).kill9();
    }
    ana.line_with("📎 video.bin (8 MiB)");
    assert!(ana.wait().success());
    assert!(read(&cluster, "inbox/video.bin") == video);
}
