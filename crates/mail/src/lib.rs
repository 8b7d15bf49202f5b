//! E-mail: words the mails of the chat, and hands them to an SMTP server.
