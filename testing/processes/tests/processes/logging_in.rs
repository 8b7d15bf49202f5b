//! What must not lock people out: guesses at a former password, and another chat's entry in their authenticator app.

use papo_kit::cluster::Gateway;
use serde_json::json;

use crate::api::small_cluster;
use crate::operators::operate;

#[test]
fn a_new_password_ends_the_pause_after_wrong_ones() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let log_in =
        |password| gateway.call("none", "login", &json!({ "user": "ana", "password": password })).status;
    assert_eq!(["um palpite"; 10].map(log_in), [401; 10]);
    assert_eq!(log_in("um bom segredo"), 429);
    // Otherwise the change would need the present password, which is paused too.
    operate(&cluster, &["passwords", "relax"]).expect("an operator may");
    gateway.call(&ana, "password", &json!({ "new": "outro bom segredo" })).ok();
    assert_eq!(["um bom segredo", "outro bom segredo"].map(log_in), [401, 200]);
}

#[test]
fn the_label_of_a_second_factor_names_the_host() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let cookie = format!("cookie: {}", gateway.register("ana"));
    let bearer = format!("authorization: Bearer {}", gateway.session("ana"));
    for (path, proof) in [("/session/second_factor", cookie), ("/api/v1/second_factor", bearer)] {
        let answer = gateway.ask("POST", path, &format!("host: localhost:8080\r\n{proof}"), &json!({})).body;
        let secret = answer["secret"].as_str().expect("the factor is off");
        let expected = format!("otpauth://totp/Papo:ana%40localhost%2D8080?secret={secret}&issuer=Papo");
        assert_eq!(answer["uri"], expected, "{path}");
    }
}
