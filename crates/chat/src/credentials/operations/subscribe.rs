use data_encoding::HEXLOWER;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{NameRef, Text};
use papo_protocol::operation::Subscribe;
use papo_protocol::{Refusal, SESSION_LIFETIME, SessionClaims, SessionKind};

use crate::consequences::{Act, Consequences, Context};
use crate::credentials::subscriptions::StoredSubscription;
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials, timekeeping};

impl Rule for Subscribe {
    fn use_state(&mut self, chat: &ChatState) {
        self.0.signing_key = HEXLOWER.encode(&credentials::push_signing_key(chat).unwrap_or_default()).into();
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let (user, session_id) = (context.author, self.0.session_id);
        if context.is_restored {
            // It had ended when the backup was made. A text that was erased in this log has its hash.
            if self.0.endpoint == Text::Erased([0; 16]) {
                return Ok(());
            }
        } else {
            // Without a password nobody can log out, so nothing would end it.
            chat.accounts.require_protected(user)?;
            // The session may have ended after it was checked.
            let session =
                |valid_from| SessionClaims { user, valid_from, until: WallTime::NEVER, id: session_id };
            let has_ended =
                self.0.valid_from.is_some_and(|from| !chat.accounts.is_valid(&session(from), chat.time()));
            if has_ended || context.is_imported {
                return Err(Refusal::NotAuthenticated);
            }
        }
        let texts = [
            &self.0.endpoint,
            &self.0.p256dh,
            &self.0.auth,
            &self.0.language,
            &self.0.page,
            &self.0.signing_key,
        ];
        let texts = texts.map(|text| ErasableText::new(context.index, text));
        let since = timekeeping::wall_time_of(chat, context);
        let latest = since.plus(SESSION_LIFETIME);
        // Other sessions are extended by use.
        let reads_until = self
            .0
            .session_until
            .filter(|_| {
                chat.accounts.is_without_password(user) || SessionKind::of(session_id) == SessionKind::SignOn
            })
            .map_or(latest, |until| until.min(latest));
        let mut until = reads_until;
        if chat.cluster.rules().pushes_after_sign_on() && SessionKind::of(session_id) == SessionKind::SignOn {
            until = credentials::end_of_sign_on(chat, user).unwrap_or(until).clamp(until, latest);
            credentials::keep_device_until(chat, user, session_id, until);
        }
        credentials::add_subscription(
            chat,
            self.0.id,
            StoredSubscription { user, session_id, since, until, reads_until, texts },
        );
        for id in chat.credentials.subscriptions.ids_of(user).into_iter().rev().skip(Self::MAX_PER_USER) {
            credentials::end_subscription(chat, id);
        }
        Ok(())
    }
}

impl Consequences for Subscribe {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let owner = context.chat.credentials.subscriptions.by_id.get(&self.0.id)?.user;
        (owner != context.entry.author).then(|| {
            format!(
                "a browser stopped getting the push notifications of {}",
                context.user(&NameRef::ById(owner))
            )
        })
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
