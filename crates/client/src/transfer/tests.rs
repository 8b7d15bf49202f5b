use papo_protocol::operation::OperationReply;
use papo_protocol::query::{FilePart, Query};
use papo_protocol::wire::Service;
use papo_protocol::{FileInfo, Operation};

use super::*;

fn id() -> FileId {
    "00000000000000ab".parse().expect("it is an id")
}

fn bytes(size: usize) -> Vec<u8> {
    (0..size).map(|at| (at % 251) as u8).collect()
}

/// Uploads to a chat that refuses the chunks as `refuse` says. Returns the result, and the services that were called.
fn uploaded(
    size: usize,
    source: &[u8],
    received: u64,
    mut refuse: impl FnMut() -> Option<Refusal>,
) -> (Result<FileId, TransferError>, Vec<&'static str>) {
    let mut services = Vec::new();
    let mut call = |body: Body| {
        let service = body.service();
        services.push(service.as_str());
        if let (Body::Write(Operation::UploadChunk(_)), Some(refusal)) = (&body, refuse()) {
            return Err(Failure::new(service, refusal.into()));
        }
        Ok(if service.is_write() {
            Answer::Done(service, OperationReply { file: Some(id()), ..OperationReply::default() })
        } else {
            let state = FileState { info: FileInfo::default(), received, complete: false };
            Answer::Read(QueryReply::DescribeFile(state.into()))
        })
    };
    (upload(&mut call, "a.bin", size as u64, source), services)
}

#[test]
fn a_file_is_cut_into_full_chunks_and_a_last_one() {
    for size in [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, CHUNK_BYTES + 1, 2 * CHUNK_BYTES] {
        let source = bytes(size);
        let chunks: io::Result<Vec<_>> = Chunks::new(id(), 0, size as u64, source.as_slice()).collect();
        let expected = source.chunks(CHUNK_BYTES).enumerate().map(|(number, part)| {
            let offset = number * CHUNK_BYTES;
            UploadChunk::new(id(), offset as u64, part, offset + part.len() == size)
        });
        assert!(chunks.expect("the size is right") == expected.collect::<Vec<_>>(), "{size}");
    }
}

#[test]
fn a_source_of_another_size_never_completes_an_upload() {
    for actual in [CHUNK_BYTES + 4, CHUNK_BYTES + 6] {
        let (result, services) = uploaded(CHUNK_BYTES + 5, &bytes(actual), 0, || None);
        assert_eq!(result.expect_err("it fails").to_string(), SourceChanged.to_string());
        assert_eq!(services, ["upload", "chunk", "cancel_upload"]);
    }
}

#[test]
fn a_wrong_offset_ends_an_upload_unless_the_chunk_is_stored() {
    let (result, services) = uploaded(5, &bytes(5), 5, || Some(Refusal::WrongOffset));
    assert_eq!((result.ok(), services), (Some(id()), vec!["upload", "chunk", "file"]));
    let (result, services) = uploaded(5, &bytes(5), 0, || Some(Refusal::WrongOffset));
    assert_eq!((result.ok(), services), (None, vec!["upload", "chunk", "file", "cancel_upload"]));
}

#[test]
fn a_download_has_exactly_the_announced_size_or_fails() {
    let stored = bytes(25);
    let mut call = |body: Body| {
        let Body::Read(Query::Download(Download { offset, .. })) = body else {
            return Err(Failure::new(Service::USERS, Reason::BadRequest));
        };
        let data = stored.iter().copied().skip(offset as usize).take(10).collect();
        Ok(Answer::Read(QueryReply::Download(FilePart { data }.into())))
    };
    let mut sink = Vec::new();
    download(&mut call, id(), 25, false, &mut sink).expect("the size is right");
    assert_eq!(sink, stored);
    for size in [24, 26] {
        assert!(download(&mut call, id(), size, false, io::sink()).is_err(), "{size}");
    }
}
