//! A chat of one servidor with a gateway, as its people and its operator use it.

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway};
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::operators::{at, operate, papo};

pub(crate) const PASSWORD: &str = "um bom segredo";

#[track_caller]
pub(crate) fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

pub(crate) struct Chat {
    pub(crate) gateway: Gateway,
    pub(crate) cluster: Cluster,
}

impl Chat {
    pub(crate) fn start() -> Self {
        Self::on(small_cluster())
    }

    pub(crate) fn on(cluster: Cluster) -> Self {
        Self { gateway: Gateway::start(&cluster, "gateway", &[]), cluster }
    }

    #[track_caller]
    pub(crate) fn operate(&self, line: &str) -> String {
        operate(&self.cluster, &line.split(' ').collect::<Vec<_>>()).expect(line)
    }

    /// Runs `papo export` or `papo import`.
    #[track_caller]
    pub(crate) fn transfer(&self, arguments: &[&str]) {
        let broker = at(&self.cluster, "broker", "broker-1");
        papo(&self.cluster.reach().keys, &[arguments, &[&broker]].concat()).expect("it succeeds");
    }

    pub(crate) fn export(&self, name: &str) -> String {
        let path = self.cluster.folder().join(name).display().to_string();
        self.transfer(&["export", &path]);
        path
    }

    #[track_caller]
    pub(crate) fn call(&self, bearer: &str, service: &str, keys: &Value) -> Value {
        self.gateway.call(bearer, service, keys).ok()
    }

    pub(crate) fn log_in(&self, user: &str, key: &str, value: &str) -> ApiAnswer {
        self.gateway.call("none", "login", &json!({"user": user, "password": PASSWORD, key: value}))
    }

    pub(crate) fn invite(&self, user: &str) {
        let printed = self.operate(&format!("invite {user}"));
        self.log_in(user, "invitation", printed.split_whitespace().last().expect("it is printed")).ok();
    }

    #[track_caller]
    pub(crate) fn audit(&self, filters: &str) -> Vec<Value> {
        self.list(format!("audit {filters}").trim_end(), "events")
    }

    /// Returns the list that a command prints under this key with `--json`.
    #[track_caller]
    pub(crate) fn list(&self, line: &str, key: &str) -> Vec<Value> {
        let printed = self.operate(&format!("{line} --json"));
        serde_json::from_str::<Value>(&printed).expect("JSON")[key].as_array().expect("a list").clone()
    }

    /// Any white space counts as one space.
    #[track_caller]
    pub(crate) fn assert_prints(&self, line: &str, words: &str) {
        let output = self.operate(line).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.contains(words), "{line}: {output}");
    }

    #[track_caller]
    pub(crate) fn assert_fails(&self, line: &str, cause: &str) {
        let errors = operate(&self.cluster, &line.split(' ').collect::<Vec<_>>()).expect_err(line);
        assert!(errors.contains(cause), "{line}: {errors}");
    }

    /// Registers an administrator, and returns their session.
    pub(crate) fn administrator(&self, user: &str) -> String {
        let session = self.gateway.session(user);
        self.operate(&format!("role {user} admin"));
        session
    }

    /// Returns the bearer's notices, without their times.
    #[track_caller]
    pub(crate) fn notices(&self, bearer: &str) -> Vec<Value> {
        let mut notices =
            self.call(bearer, "notices", &json!({}))["notices"].as_array().expect("a list").clone();
        for notice in &mut notices {
            notice.as_object_mut().and_then(|keys| keys.remove("timestamp")).expect("it has a time");
        }
        notices
    }

    /// Returns a new chat that has imported a backup of this one.
    #[track_caller]
    pub(crate) fn restored(&self) -> Self {
        let restored = Self::start();
        restored.transfer(&["import", &self.export("to-restore")]);
        restored
    }
}
