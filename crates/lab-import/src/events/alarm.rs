//! What the wording of an unknown message suggests. The lists are assumed.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind};

use super::sentence::is_advice;
use super::status;

/// These say that something went wrong.
const FAILURES: &str = "fail|error|unable|cannot|can't|could not|couldn't|exception|did not|unexpected|terminat|(0x8|0x8007|0xc0|\
    fehler|erreur|échec|ошибк|エラー|失敗|できません|错误|失败|无法|오류|실패";
/// These say what went wrong.
const FAULTS: &str = "denied|timed out|timeout occurred|time-out|expired|not found|not exist|missing|corrupt|\
    invalid|not valid|mismatch|not match|incompatible|not compatible|not supported|unsupported|not allowed|blocked|\
    refused|rejected|insufficient|not enough|out of memory|is full|exceeded|exhausted|duplicate|already exists|\
    already in use|conflict|deadlock|unreachable|unavailable|not available|not accessible|not respond|\
    not registered|not installed|is disabled|not have|longer than|paged out|non-yielding|bad block|faulting";
/// The cluster writes these in passing, or after a failure of any cause.
const ASIDES: &str = "non-critical|wer report|gracefulclose|failed to query parameters|setresourcestatus|\
    handlemonitorreply|transitiontostate|chasetheownerloop|not closing handle|is in mixed mode";
const SUBJECTS: &str = "cluster|quorum|witness|availability group|availability replica|virtual machine|migration|\
    hyper-v|virtual disk|storage pool|iscsi|mpio|sql server|failover|.vhd|\
    [cs]|[rcm]|[rhs]|[core]|[dm]|[dcm]|[netft|クラスター|群集|кластер";

/// Whether a message without a level reads like an error.
pub(crate) fn is_complaint(message: &str) -> bool {
    // Every line of a long file may come here, so one pass looks for all words.
    static WORDS: LazyLock<AhoCorasick> = LazyLock::new(|| {
        AhoCorasick::builder()
            .kind(Some(AhoCorasickKind::DFA))
            .build(FAILURES.split('|').chain(FAULTS.split('|')))
            .expect("the lists are short")
    });
    WORDS.find_overlapping_iter(&message.to_lowercase().replace("failover", "")).next().is_some()
}

/// Whether a text complains about a cluster or its workload, and is no script, markup or data.
pub(super) fn is_report(text: &str) -> bool {
    let is_code = |line: &str| line.trim_start().starts_with(['$', '{', '}', '#']) || line.contains("</");
    let is_sentence =
        |line: &str| line.split(' ').filter(|it| it.starts_with(char::is_lowercase)).count() > 2;
    mentions(&text.to_lowercase(), SUBJECTS)
        && !text.lines().any(is_code)
        && text.lines().any(|line| (is_sentence(line) || !line.is_ascii()) && is_complaint(line))
}

/// The cluster logs many of its errors as INFO.
pub(crate) fn is_significant(message: &str) -> bool {
    names_fault(message) || status::has_code(message)
}

pub(crate) fn names_fault(message: &str) -> bool {
    mentions(&message.to_lowercase().replace('_', " "), FAULTS)
}

/// Whether it says nothing of a cause, as a title such as `Level: Error` does not.
pub(crate) fn is_aside(message: &str) -> bool {
    let is_title = message.len() < 20 && !is_significant(message);
    is_title && message.contains(':')
        || is_advice(message) && !is_complaint(message)
        || mentions(&message.to_lowercase(), ASIDES)
}

fn mentions(lower: &str, list: &str) -> bool {
    list.split('|').any(|words| lower.contains(words))
}
