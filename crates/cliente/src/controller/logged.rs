//! What changes on a screen that is copied to a container's log.

use papo_client::Operation;

use super::{Chat, Controller, Notice};
use crate::language::say;

impl<C: Chat> Controller<C> {
    /// Said after logins and private messages, since people who attach do not see what was printed before.
    pub(super) fn warn_of_log(&mut self) {
        let Some(other) = &self.options.unlogged_client else { return };
        self.notices.push(Notice::Warning(say!(
            "Esta tela vai para o log do contêiner, inclusive as mensagens privadas. Para evitar isso, digite /sair e use:\n  {other}",
            "This screen goes to the container's log, private messages included. To avoid that, type /quit and use:\n  {other}"
        )));
    }

    /// Refuses to create a token on such a screen.
    pub(super) fn keep_secret_from_log(&self, operation: &Operation) -> Result<(), String> {
        let creates = matches!(
            operation,
            Operation::CreateBot(_) | Operation::CreateToken(_) | Operation::CreateHook(_)
        );
        let Some(other) = self.options.unlogged_client.as_ref().filter(|_| creates) else { return Ok(()) };
        Err(say!(
            "Esta tela vai para o log do contêiner, e o token iria junto. Use o aplicativo web, ou outro cliente: {other}",
            "This screen goes to the container's log, and so would the token. Use the web app, or another client: {other}"
        ))
    }
}
