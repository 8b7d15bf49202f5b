//! Bots that listen, frame by frame. `testing/bots` tries real Bolt apps under faults.

mod events;
mod interactions;
mod methods;

use std::net::TcpStream;
use std::time::Instant;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, local};
use papo_kit::until;
use serde_json::{Value, json};
use tungstenite::{Message, WebSocket};

use crate::api::small_cluster;

/// A chat in which Ana owns the channel `ops`, and the bot `robo` is in it and has the command `/deploy`.
struct Chat {
    gateway: Gateway,
    ana: String,
    /// With its prefix.
    bot: String,
    cluster: Cluster,
}

impl Chat {
    fn start() -> Self {
        Self::on(small_cluster())
    }

    fn on(cluster: Cluster) -> Self {
        let gateway = Gateway::start(&cluster, "gateway", &[]);
        let ana = gateway.session("ana");
        let bot = format!("xoxb-{}", gateway.token(&ana, Some("robo")));
        let chat = Self { gateway, ana, bot, cluster };
        chat.ask("channel", &json!({ "channel": "ops" }));
        chat.ask("invite", &json!({ "channel": "ops", "user": "robo" }));
        chat.ask("command", &json!({ "bot": "robo", "name": "deploy" }));
        chat
    }

    #[track_caller]
    fn ask(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.ana, service, data).ok()
    }

    /// Returns the message's index.
    #[track_caller]
    fn say(&self, text: &str) -> Value {
        self.ask("publish", &json!({ "channel": "ops", "message": text }))["index"].take()
    }

    #[track_caller]
    fn slack(&self, method: &str, arguments: &Value) -> Value {
        let answer = call(&self.gateway, &self.bot, method, arguments);
        assert_eq!(answer["ok"], true, "{answer}");
        answer
    }

    fn connect(&self) -> Socket {
        Socket::open(&self.gateway, &self.bot)
    }

    #[track_caller]
    fn wait_for_status(&self, connected: bool, behind: u64) {
        until(&format!("connected is {connected}, and {behind} events wait"), PATIENCE, || {
            let status = self.ask("bot_status", &json!({ "bot": "robo" }));
            (status["connected"] == connected && status["behind"] == behind).then_some(())
        });
    }
}

fn call(gateway: &Gateway, token: &str, method: &str, arguments: &Value) -> Value {
    let bearer = format!("authorization: Bearer {token}");
    let headers = [&bearer, "content-type: application/json", "host: chat.example.org"];
    until("the method has an outcome", PATIENCE, || {
        let answer = gateway.send(&format!("POST /api/{method}"), &headers, arguments.to_string().as_bytes());
        (answer.status == 200).then_some(answer.body)
    })
}

/// A connection of a bot. It answers pings only while it reads.
struct Socket(WebSocket<TcpStream>);

impl Socket {
    fn open(gateway: &Gateway, token: &str) -> Self {
        let opened = call(gateway, &token.replace("xoxb-", "xapp-"), "apps.connections.open", &json!({}));
        let stream = TcpStream::connect(local(gateway.port())).unwrap();
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        let mut socket = Self(tungstenite::client(opened["url"].as_str().unwrap(), stream).unwrap().0);
        let hello = socket.read();
        assert_eq!([&hello["type"], &hello["debug_info"]["host"]], ["hello", "papo"]);
        socket
    }

    /// Returns the next envelope without acknowledging it.
    #[track_caller]
    fn read(&mut self) -> Value {
        let deadline = Instant::now() + PATIENCE;
        loop {
            if let Message::Text(text) = self.0.read().unwrap() {
                return serde_json::from_str(&text).unwrap();
            }
            assert!(Instant::now() < deadline, "only pings arrive");
        }
    }

    fn acknowledge(&mut self, envelope: &Value, answer: &Value) {
        let acknowledgement = json!({ "envelope_id": envelope["envelope_id"], "payload": answer });
        self.0.send(Message::text(acknowledgement.to_string())).unwrap();
    }

    #[track_caller]
    fn payload(&mut self) -> Value {
        let mut envelope = self.read();
        self.acknowledge(&envelope, &Value::Null);
        envelope["payload"].take()
    }

    #[track_caller]
    fn event(&mut self) -> Value {
        self.payload()["event"].take()
    }
}
