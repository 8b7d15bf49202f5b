//! One person has one account, and who has left is out: passwords, single sign-on, SCIM and imports together.

mod company;
mod directory;
mod doubles;
mod drawn;
mod passwords;
mod person;
mod provider;
mod refused_logins;
mod sign_on;
mod upgrade;
