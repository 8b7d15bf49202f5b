//! A fake API server.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use http::{Method, Request, Response};
use kube::Client;
use kube::client::Body;
use papo_drill::connection::Connection;
use serde_json::{Value, json};
use tower::service_fn;

const JOURNAL: &str = "/api/v1/namespaces/chat/configmaps/papo-drill-journal";

/// The objects of an API server, by path. Changes of objects with the key `refuses` are refused.
pub(crate) type Objects = Arc<Mutex<BTreeMap<String, Value>>>;

/// A fake API server that stores objects, and supports the requests that undoing and rotating need.
pub(crate) fn server(objects: &[(&str, Value)]) -> (Connection, Objects) {
    let objects = objects.iter().map(|(path, object)| ((*path).to_owned(), object.clone()));
    let objects: Objects = Arc::new(Mutex::new(objects.collect()));
    let stored = Arc::clone(&objects);
    let service = service_fn(move |request: Request<Body>| {
        let stored = Arc::clone(&stored);
        async move {
            let (head, body) = request.into_parts();
            let body = body.collect_bytes().await.expect("a body");
            let answer = answer(&mut stored.lock().expect("whole"), &head.method, head.uri.path(), &body);
            let code = answer["code"].as_u64().and_then(|code| u16::try_from(code).ok()).unwrap_or(200);
            Response::builder().status(code).body(Body::from(answer.to_string().into_bytes()))
        }
    });
    let client = Client::new(service, "chat");
    (Connection { client, namespace: "chat".to_owned(), inside: false }, objects)
}

fn answer(objects: &mut BTreeMap<String, Value>, method: &Method, path: &str, body: &[u8]) -> Value {
    let status = |code: u16, reason: &str| json!({"kind": "Status", "status": "Failure", "message": "no", "reason": reason, "code": code});
    if objects.get(path).is_some_and(|object| object["refuses"] == true) && method != Method::GET {
        return status(403, "Forbidden");
    }
    if ["/statefulsets", "/deployments"].iter().any(|kind| path.ends_with(kind)) {
        let items = objects.iter().filter(|(at, _)| at.starts_with(path)).map(|(_, object)| object);
        return json!({"metadata": {}, "items": items.collect::<Vec<_>>()});
    }
    match (method.as_str(), objects.get_mut(path)) {
        ("PATCH", _) if path == JOURNAL => {
            let map: Value = serde_json::from_slice(body).expect("a ConfigMap");
            objects.insert(path.to_owned(), map.clone());
            map
        }
        (_, None) => status(404, "NotFound"),
        ("GET", Some(object)) => object.clone(),
        ("DELETE", Some(_)) => objects.remove(path).expect("it is there"),
        ("PUT", Some(object)) => {
            *object = serde_json::from_slice(body).expect("an object");
            let version = object["metadata"]["resourceVersion"].as_str().expect("a version");
            object["metadata"]["resourceVersion"] = json!(format!("{version}0"));
            object.clone()
        }
        ("PATCH", Some(object)) if path.starts_with("/apis/apps/") => {
            let patch: Value = serde_json::from_slice(body).expect("a patch");
            object["spec"]["template"]["metadata"] = patch["spec"]["template"]["metadata"].clone();
            object["restarts"] = json!(object["restarts"].as_u64().unwrap_or(0) + 1);
            object.clone()
        }
        ("PATCH", Some(object)) => {
            let patch: Value = serde_json::from_slice(body).expect("a patch");
            let field = patch[0]["path"].as_str().expect("a path");
            *object.pointer_mut(field).expect("a field") = patch[0]["value"].clone();
            object.clone()
        }
        other => panic!("unexpected request: {other:?}"),
    }
}
