//! The stage without a browser: what its scenes say, and how they are laid out.

mod consistency;
mod converged;
mod facts;
mod faults;
mod front_page;
mod layout;
mod random;
mod silent;
mod sites;
mod situations;
mod spaces;
