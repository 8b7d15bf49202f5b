use papo_client::operation::Color;

/// Adds colours to text, or does nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Paint {
    on: bool,
}

/// A style of a part of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    Bold,
    Italic,
    Underline,
    Strike,
    Code,
    Mention,
    /// A mention of the user.
    Alert,
    /// What a search has found.
    Hit,
}

/// Colours for user names. They are distinct, and readable on dark and light backgrounds.
const PEOPLE: [u8; 10] = [33, 37, 71, 99, 127, 130, 136, 160, 166, 208];

impl Paint {
    /// Enables colours on terminals, unless the user has disabled them (<https://no-color.org>) or the terminal has none.
    pub(crate) fn new(is_terminal: bool, variable: impl Fn(&str) -> Option<String>) -> Self {
        let unwanted = variable("NO_COLOR").is_some_and(|value| !value.is_empty());
        let dumb = variable("TERM").is_some_and(|term| term == "dumb");
        Self { on: is_terminal && !unwanted && !dumb }
    }

    pub(crate) const fn is_on(self) -> bool {
        self.on
    }

    pub(crate) fn dim(self, text: &str) -> String {
        self.with("2", text)
    }

    pub(crate) fn good(self, text: &str) -> String {
        self.with("32", text)
    }

    pub(crate) fn bad(self, text: &str) -> String {
        self.with("31", text)
    }

    pub(crate) fn open(self, text: &str) -> String {
        self.with("33", text)
    }

    /// Colours the text by name, so that each person always has the same colour.
    pub(crate) fn person(self, name: &str, text: &str) -> String {
        let sum = name.bytes().fold(5381_u32, |sum, byte| sum.wrapping_mul(33) ^ u32::from(byte));
        let colour = PEOPLE[sum as usize % PEOPLE.len()];
        self.with(&format!("38;5;{colour}"), text)
    }

    /// A bar in a message's colour, and a space. Empty without colours.
    pub(crate) fn bar(self, color: Option<Color>) -> String {
        let Some(Color(rgb)) = color.filter(|_| self.on) else { return String::new() };
        // The nearest of the 216 colours that every terminal with 256 has. Their levels are 0, 95, 135, 175, 215 and 255.
        let level = |value: u8| [48, 115, 155, 195, 235].iter().filter(|from| value >= **from).count();
        let [red, green, blue] = rgb.map(level);
        self.with(&format!("38;5;{}", 16 + 36 * red + 6 * green + blue), "▌") + " "
    }

    pub(crate) fn styled(self, styles: &[Style], text: &str) -> String {
        let code = |style: &Style| match style {
            Style::Bold => "1",
            Style::Italic => "3",
            Style::Underline => "4",
            Style::Strike => "9",
            Style::Code => "36",
            Style::Mention => "1;34",
            Style::Alert => "1;7",
            Style::Hit => "30;43",
        };
        let codes: Vec<_> = styles.iter().map(code).collect();
        if codes.is_empty() { text.to_owned() } else { self.with(&codes.join(";"), text) }
    }

    fn with(self, code: &str, text: &str) -> String {
        if self.on { format!("\x1b[{code}m{text}\x1b[0m") } else { text.to_owned() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paint(is_terminal: bool, variables: &[(&str, &str)]) -> Paint {
        Paint::new(is_terminal, |name| {
            variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned())
        })
    }

    #[test]
    fn a_bar_has_the_nearest_colour_if_colours_are_on() {
        assert_eq!(paint(true, &[]).bar(Some(Color([0xff, 0, 0]))), "\x1b[38;5;196m▌\x1b[0m ");
        assert_eq!(paint(true, &[]).bar(Some(Color([0x2e, 0xb8, 0x86]))), "\x1b[38;5;36m▌\x1b[0m ");
        assert_eq!(paint(false, &[]).bar(Some(Color([0xff, 0, 0]))), "");
    }

    #[test]
    fn colours_need_a_capable_terminal_and_can_be_disabled() {
        assert!(paint(true, &[("TERM", "xterm"), ("NO_COLOR", "")]).is_on());
        assert!(!paint(false, &[("TERM", "xterm")]).is_on());
        assert!(!paint(true, &[("NO_COLOR", "1")]).is_on());
        assert!(!paint(true, &[("TERM", "dumb")]).is_on());
    }
}
