use papo_protocol::Refusal;
use papo_protocol::log::Text;
use papo_protocol::operation::RefuseLogin;

use crate::consequences::NoConsequences;
use crate::credentials::refusals::StoredRefusal;
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for RefuseLogin {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        self.0
            .user
            .iter()
            .try_for_each(|user| chat.accounts.user_names().require(user, Refusal::NoSuchUser))?;
        let stored =
            |text: &Option<Text>| ErasableText::new(context.index, text.as_ref().unwrap_or(&"".into()));
        let refusal = StoredRefusal {
            identity: self.0.identity.clone(),
            time: context.time,
            doubt: self.0.doubt,
            account: self.0.user.as_ref().map(|user| user.id(context.index)),
            is_verified: self.0.verified,
            texts: [&self.0.email, &self.0.user_name, &self.0.display_name].map(stored),
        };
        credentials::add_refused_login(chat, context.index, refusal);
        Ok(())
    }
}

impl NoConsequences for RefuseLogin {}
