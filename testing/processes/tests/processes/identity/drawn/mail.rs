//! The steps that go through somebody's mailbox.

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use serde_json::json;

use super::story::Story;
use crate::doubles::as_gateway;
use crate::identity::company::PASSWORD;

impl Story {
    /// Somebody without an account first gets one with a password.
    pub(super) fn confirm_address(&mut self, who: usize) -> Option<()> {
        if self.lives[who].accounts.is_empty() {
            self.invite(who)?;
        }
        self.lives[who].password.as_ref()?;
        let session = self.working_session(who)?;
        let address = self.lives[who].person.address.clone();
        let call = |service, keys| self.company.gateway.call(&session, service, &keys);
        let asked = call("request_email", json!({"email": address, "password": PASSWORD}));
        self.note(who, &format!("asks for {address}: {}", asked.status));
        if asked.status == 200 {
            let confirmed = call("confirm_email", json!({"invitation": self.next_code("#email=")}));
            if confirmed.status == 200 {
                self.observe(who, &[&address]);
            } else {
                assert_eq!(confirmed.refusal().1, "address_taken");
            }
        }
        self.forget_password(who)
    }

    /// They use the link at once, or keep it until it must not work.
    pub(super) fn forget_password(&mut self, who: usize) -> Option<()> {
        let account = self.lives[who].password.clone()?;
        let link = self.ask_for_reset(&account);
        self.note(who, &format!("forgets the password of {account}, and gets a mail: {}", link.is_some()));
        let Some(link) = link else { return Some(()) };
        assert!(self.lives[who].may_reset(&account), "{account} must get no reset link");
        if self.random.u8(..3) > 0 {
            self.lives[who].reset_link = Some((account, link));
        } else {
            self.note(who, "  uses the link");
            let earlier = self.company.log_in(&account, None).ok();
            let later = self.company.log_in(&account, Some(&link)).ok();
            let [earlier, later] =
                [earlier, later].map(|it| crate::releases::text(&it["session"]).to_owned());
            assert!(!self.company.works(&earlier), "the reset of {account} has ended no session");
            self.use_session(who, &account, later);
        }
        Some(())
    }

    /// Tries a kept link once its person has left, or has connected single sign-on.
    pub(super) fn check_reset_link(&mut self, who: usize) {
        let life = &mut self.lives[who];
        let Some((account, link)) = life.reset_link.clone().filter(|(it, _)| !life.may_reset(it)) else {
            return;
        };
        life.reset_link = None;
        self.note(who, &format!("  tries the old reset link of {account}"));
        let login = json!({"user": account, "password": "um outro segredo", "invitation": link});
        assert_ne!(
            self.company.gateway.call("none", "login", &login).status,
            200,
            "a reset has opened {account}"
        );
    }

    /// Over HTTP the answer would come after a pause, and perhaps before the letter is logged.
    fn ask_for_reset(&self, account: &str) -> Option<String> {
        let last_sent = || {
            until("no mail waits", PATIENCE, || {
                let mut status = self.company.must("mail_status", &json!({}));
                (status["waiting"] == 0).then(|| status["last_sent"].take())
            })
        };
        let before = last_sent();
        assert!(
            as_gateway(&self.company.cluster).settle("forgot_password", &json!({"account": account})).is_ok()
        );
        (last_sent() != before).then(|| self.next_code("#convite="))
    }

    /// The code in the next mail that is no alert about a changed account.
    fn next_code(&self, marker: &str) -> String {
        loop {
            let mail = self.mail.receive();
            if !mail.text.contains("somebody else may have your account") {
                return mail.code(marker).to_owned();
            }
        }
    }
}
