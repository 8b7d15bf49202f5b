//! Files in requests and records.

use papo_fuzz::samples::{TIME, name};
use papo_protocol::clock::Lamport;
use papo_protocol::operation::{Extensions, SendToChannel, StartUpload, UploadChunk};
use papo_protocol::wire::reply::{Answer, HistoryPage, Message, Reply};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId, FileInfo, FileLimits, MAX_FILES, Media, Operation, Record};

fn arrives(operation: impl Into<Operation>) -> Result<Body, String> {
    let request =
        Request { session: Some("sessão".to_owned()), ..Request::new(Body::Write(operation.into())) };
    Request::decode(&request.encode()).map(|request| request.body).map_err(|bad| bad.description())
}

fn message(
    text: &str,
    files: impl IntoIterator<Item = impl Into<papo_protocol::Attachment>>,
) -> SendToChannel {
    let extensions =
        Extensions { files: files.into_iter().map(Into::into).collect(), ..Extensions::default() };
    SendToChannel { extensions, ..SendToChannel::new(name("geral").into(), text.into()) }
}

#[test]
fn a_client_sets_nothing_that_the_servidor_decides() {
    let limits = FileLimits { file: Some(1), ..FileLimits::default() };
    let forged = StartUpload {
        id: Some(FileId(1)),
        in_bucket: true,
        limits,
        ..StartUpload::new("../a\n\u{202e}gpj.exe", Some(5))
    };
    assert_eq!(arrives(forged), Ok(Body::Write(StartUpload::new("../a__gpj.exe", Some(5)).into())));
    let plain = UploadChunk::new(FileId(1), 0, vec![0xff; CHUNK_BYTES], false);
    let media = Some(Media { media_type: "text/html".to_owned(), pixels: None });
    let forged = UploadChunk { len: 1, in_bucket: true, seal: "x".into(), media, ..plain.clone() };
    assert_eq!(arrives(forged), Ok(Body::Write(plain.into())));
}

#[test]
fn limits_are_named() {
    let names = "O nome de um arquivo tem de 1 a 255 caracteres.";
    assert!(arrives(StartUpload::new(&"é".repeat(255), None)).is_ok());
    assert_eq!(arrives(StartUpload::new(&"é".repeat(256), None)).unwrap_err(), names);
    assert_eq!(arrives(StartUpload::new(" ", None)).unwrap_err(), names);
    assert!(
        arrives(UploadChunk::new(FileId(1), 0, vec![0; CHUNK_BYTES + 1], true)).unwrap_err().contains("data")
    );
    assert_eq!(
        arrives(message("", (0..=MAX_FILES as u64).map(FileId))).unwrap_err(),
        "Uma mensagem pode ter 20 arquivos."
    );
    assert_eq!(arrives(message("", [FileId(1); 2])), Ok(Body::Write(message("", [FileId(1)]).into())));
}

#[test]
fn older_clients_read_a_name_and_a_link_and_ours_the_text_alone() {
    let url = Some("https://papo.example/f".to_owned());
    let file = FileInfo { id: FileId(1), name: "ata.pdf".to_owned(), url, ..FileInfo::default() };
    for (text, shown) in
        [("veja", "veja\n📎 ata.pdf: https://papo.example/f"), ("", "📎 ata.pdf: https://papo.example/f")]
    {
        let (operation, clock) = (message(text, [file.clone()]).into(), Lamport::new(1));
        let record =
            Record { index: 5, time: TIME, clock, from: "ana".to_owned(), operation, request_id: None };
        assert_eq!(papo_protocol::wire::json::record(&record)["message"], shown);
        let page = HistoryPage { messages: vec![Message { record, previous: None }], more: false };
        let reply = Reply { time: TIME, clock, index: 5, answer: Ok(Answer::History(page)) };
        let Ok(Answer::History(read)) = Reply::decode(&reply.encode()).unwrap().answer else {
            panic!("no page")
        };
        let read = &read.messages[0].record;
        assert_eq!((read.text(), read.files().collect()), (Some(text), vec![&file]));
    }
}
