//! What Windows shows: it leaks nothing, it tells faults apart, and the Manager agrees with the cmdlets.

mod leaks;
mod look_alikes;
mod manager;
