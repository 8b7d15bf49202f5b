use crate::Record;
use crate::operation::{ColorChange, EditMessage};

impl EditMessage {
    /// Whether the message already has this text and colour.
    pub fn repeats(&self, message: &Record) -> bool {
        let color = message.operation.extensions().and_then(|extensions| extensions.color);
        self.message.as_str() == message.text()
            && [ColorChange::Keep, ColorChange::To(color)].contains(&self.color)
    }
}
