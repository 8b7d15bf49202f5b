//! Tests that a drill's changes are undone, even by another process after the drill has died.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_drill::journal::{Journal, Undo};
use serde_json::json;

use crate::server::server;

const NODE: &str = "/api/v1/nodes/n1";
const CLAIM: &str = "/api/v1/namespaces/chat/persistentvolumeclaims/data-papo-servidor-3";

fn uncordon() -> Undo {
    Undo::Set { object: NODE.to_owned(), field: "/spec/unschedulable".to_owned(), value: json!(false) }
}

#[tokio::test]
async fn the_journal_of_a_dead_drill_is_undone_from_the_last_change() {
    let node = json!({"spec": {"unschedulable": true}});
    let (connection, objects) = server(&[(NODE, node), (CLAIM, json!({"spec": {}}))]);
    let mut died = Journal::new(&connection);
    died.add(Undo::Delete { object: CLAIM.to_owned() }).await.expect("written");
    died.add(uncordon()).await.expect("written");
    drop(died);

    let mut found = Journal::read(&connection).await.expect("it can be read").expect("it is there");
    assert_eq!(found.left, [uncordon(), Undo::Delete { object: CLAIM.to_owned() }]);
    assert_eq!(found.undo(None).await, Vec::<String>::new());
    let left = objects.lock().expect("whole").clone();
    assert_eq!(left, BTreeMap::from([(NODE.to_owned(), json!({"spec": {"unschedulable": false}}))]));
    assert!(Journal::read(&connection).await.expect("it can be read").is_none());
}

#[tokio::test]
async fn changes_that_cannot_be_undone_are_reported_and_stay_in_the_journal() {
    let node = json!({"spec": {"unschedulable": true}, "refuses": true});
    let (connection, _objects) = server(&[(NODE, node), (CLAIM, json!({"spec": {}}))]);
    let mut journal = Journal::new(&connection);
    journal.patience = Duration::ZERO;
    journal.add(Undo::Delete { object: CLAIM.to_owned() }).await.expect("written");
    journal.add(uncordon()).await.expect("written");
    let failures = journal.undo(None).await;
    assert_eq!(failures.len(), 1, "{failures:?}");
    assert!(failures[0].contains(NODE), "{failures:?}");
    let left = Journal::read(&connection).await.expect("it can be read").expect("it is there").left;
    assert_eq!(left, [uncordon()]);
}

#[tokio::test]
async fn changes_to_missing_objects_need_no_undo() {
    let (connection, _objects) = server(&[]);
    let mut journal = Journal::new(&connection);
    journal.add(uncordon()).await.expect("written");
    assert_eq!(journal.undo(None).await, Vec::<String>::new());
}

#[tokio::test]
async fn a_node_is_restored_by_the_command_line_and_never_by_the_journal() {
    let (connection, _objects) = server(&[]);
    let mut journal = Journal::new(&connection);
    journal.patience = Duration::ZERO;
    journal.add(Undo::NodeOn { node: "n1".to_owned() }).await.expect("written");
    assert_eq!(journal.undo(None).await.len(), 1);
    assert_eq!(journal.undo(Some("test {node} = n1")).await, Vec::<String>::new());
}
