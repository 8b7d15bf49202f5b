//! A sentence for each word in an answer's `warning`. Slack puts such sentences into `response_metadata.messages`.

use serde_json::Value;

use crate::routes::language::Language;

/// Explains the warnings of a successful answer.
pub(super) fn explain(answer: &mut Value, language: Language) {
    let words = answer.get("warning").and_then(Value::as_str).unwrap_or_default();
    let messages: Vec<String> = words
        .split(',')
        .filter_map(sentences)
        .map(|(english, portuguese)| format!("[WARN] {}", language.pick(english, portuguese)))
        .collect();
    if !messages.is_empty() {
        answer["response_metadata"]["messages"] = messages.into();
    }
}

/// Returns the sentence in English and in Portuguese.
fn sentences(warning: &str) -> Option<(&'static str, &'static str)> {
    Some(match warning {
        "message_truncated" => (
            "The text has over 128 KiB. Its beginning was posted, and the file message.txt has all of it.",
            "O texto tem mais de 128 KiB. O começo foi publicado, e o arquivo message.txt tem o texto todo.",
        ),
        "blocks_not_kept" => (
            "The text is whole, but bots get back only some blocks. With their layout, they may have 52 KiB.",
            "O texto está inteiro, mas os bots recebem só alguns blocos. Com o layout, eles podem ter 52 KiB.",
        ),
        "controls_left_out" => (
            "Some buttons or inputs did not fit or cannot be shown, and are only labels in the text.",
            "Alguns botões ou campos não couberam ou não podem ser mostrados, e são só rótulos no texto.",
        ),
        "metadata_too_large" | "invalid_metadata_format" | "invalid_metadata_schema" => (
            "The metadata was left out. It must be an object of up to 16 KiB, with `event_type` and `event_payload`.",
            "Os metadados ficaram de fora. Devem ser um objeto de até 16 KiB, com `event_type` e `event_payload`.",
        ),
        "thread_not_found" => (
            "`thread_ts` names no message of this conversation, so the message is outside any thread.",
            "`thread_ts` não indica uma mensagem desta conversa, então a mensagem não é uma resposta.",
        ),
        "files_not_attached" => (
            "The linked files were not attached. A file belongs to one message, and expires if it is not sent.",
            "Os arquivos dos links não foram anexados. Um arquivo pertence a uma só mensagem, e expira se não for enviado.",
        ),
        "title_left_out" | "prompts_left_out" => (
            "Threads in channels have neither titles nor prompts.",
            "Em canais, as respostas a uma mensagem não têm título nem sugestões.",
        ),
        "older_matches_left_out" => (
            "A search reaches up to the newest 1000 hits. Narrow it to find older ones.",
            "Uma busca alcança até os 1000 resultados mais recentes. Restrinja-a para achar os mais antigos.",
        ),
        "unknown_filter" => {
            ("A filter of the query was not understood.", "Um filtro da busca não foi entendido.")
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_warning_gets_a_sentence_beside_the_other_metadata() {
        let mut answer = json!({
            "warning": "metadata_too_large,thread_not_found",
            "response_metadata": { "next_cursor": "2" },
        });
        explain(&mut answer, Language::English);
        let metadata = &answer["response_metadata"];
        let messages = metadata["messages"].as_array().expect("it is a list");
        assert_eq!(messages.len(), 2);
        assert!(messages[0].as_str().is_some_and(|it| it.starts_with("[WARN] ") && it.contains("16 KiB")));
        assert_eq!(metadata["next_cursor"], "2");
    }

    #[test]
    fn an_answer_without_a_warning_stays_as_it_is() {
        let mut answer = json!({ "ok": true });
        explain(&mut answer, Language::Portuguese);
        assert_eq!(answer, json!({ "ok": true }));
    }
}
