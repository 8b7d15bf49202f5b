use papo_senders::{FormatError, Reading, read};
use serde_json::json;

use crate::alerts::{firing, group};
use crate::github::release;
use crate::reading;

#[test]
fn slacks_format_is_foreign_even_with_the_marks_of_another() {
    for field in ["text", "attachments", "blocks"] {
        let mut payload = group(&[firing("db1", 1)]);
        payload[field] = json!([]);
        assert_eq!(reading(None, &payload), Reading::Foreign);
        assert_eq!(reading(Some("push"), &payload), Reading::Foreign);
    }
    for body in ["", "payload={}", r#"{"groupKey": 'a',}"#, r#"{"a": {"groupKey": 1}}"#] {
        assert_eq!(read(None, body.as_bytes()), Ok(Reading::Foreign));
    }
}

#[test]
fn a_form_and_a_byte_order_mark_change_nothing() {
    let json = release().to_string();
    let form = form_urlencoded::Serializer::new(String::new()).append_pair("payload", &json).finish();
    for body in [form, format!("\u{feff}{json}")] {
        assert_eq!(read(Some("release"), body.as_bytes()), Ok(reading(Some("release"), &release())));
    }
}

#[test]
fn errors_name_the_cause_without_quoting_the_body() {
    let error = |event, body: &str| read(event, body.as_bytes()).unwrap_err();
    assert_eq!(error(Some("push"), "a=b"), FormatError::NoObject);
    assert_eq!(error(Some("push"), "{,"), FormatError::Json { line: 1, column: 2 });
    assert_eq!(error(Some("push"), "{}").description(), "Falta o campo `ref` do formato do GitHub.");
    assert_eq!(error(None, &group(&[]).to_string()), FormatError::NoAlerts);
    assert_eq!(
        error(None, r#"{"groupKey": "a", "alerts": "secret"}"#).to_string(),
        "The payload has a value that does not fit Alertmanager's format: see line 1, column 36."
    );
}
