//! The desired members.

use super::script::run;
use super::support::{Chat, admit, operator_id};

fn wanted(chat: &Chat) -> Vec<&str> {
    chat.state.cluster.desired_members().names().collect()
}

#[test]
fn the_founders_are_the_first_desired_members() {
    let chat = run("
        operator/1  dismiss s2  -> done
        operator/2  admit s4    -> done
    ");
    assert_eq!(wanted(&chat), ["s1", "s3", "s4"]);
    assert_eq!(wanted(&Chat::founded()), ["s1", "s2", "s3"]);
}

#[test]
fn repeated_admit_and_dismiss_succeed() {
    let chat = run("
        operator/1  admit s1    -> done
        operator/2  dismiss s9  -> done
        operator/3  dismiss s1  -> done
        operator/4  admit s1    -> done
        operator/3  dismiss s1  -> done, as at 4
    ");
    assert_eq!(wanted(&chat), ["s1", "s2", "s3"]);
}

#[test]
fn the_last_member_stays_and_there_are_seven_at_most() {
    let chat = run("
        operator/1  dismiss s1  -> done
        operator/2  dismiss s2  -> done
        operator/3  dismiss s3  -> last member
        operator/4  admit s4    -> done
        operator/5  dismiss s3  -> done
        operator/6  admit a     -> done
        operator/7  admit b     -> done
        operator/8  admit c     -> done
        operator/9  admit d     -> done
        operator/10 admit e     -> done
        operator/11 admit f     -> done
        operator/12 admit g     -> too many members
        operator/13 admit f     -> done
    ");
    assert_eq!(wanted(&chat), ["a", "b", "c", "d", "e", "f", "s4"]);
}

#[test]
fn a_name_that_no_servidor_can_have_is_refused() {
    let long = "s".repeat(64);
    for name in ["", "s 4", "s:4", "sé", long.as_str()] {
        let mut chat = Chat::founded();
        chat.apply("", operator_id("1"), admit(name));
        assert_eq!(wanted(&chat), ["s1", "s2", "s3"], "{name:?}");
    }
}
