//! The one way to register a feature that a page loads late.

/// Declares all entries into a feature. Each row is `name: type = function;`.
///
/// Other code calls the feature only as `(hooks().name)(…)`, so the linker finds its code through `install` alone,
/// and a page can leave it out of its first load. Without the calling crate's feature `late`, the first call installs it.
///
/// | function | does |
/// |---|---|
/// | `install()` | registers the feature; the crate's own `install` calls it |
/// | `hooks()` | returns the entries, which must be installed |
/// | `installed()` | returns the entries if they are installed |
#[macro_export]
macro_rules! late {
    ($vis:vis hooks { $($(#[$doc:meta])* $name:ident: $type:ty = $function:expr;)* }) => {
        $vis struct Hooks {
            $($(#[$doc])* $vis $name: $type,)*
        }

        static HOOKS: std::sync::OnceLock<Hooks> = std::sync::OnceLock::new();

        pub(crate) fn install() {
            HOOKS.get_or_init(|| Hooks { $($name: $function,)* });
        }

        $vis fn installed() -> Option<&'static Hooks> {
            #[cfg(not(feature = "late"))]
            install();
            HOOKS.get()
        }

        #[allow(dead_code, reason = "some features are only asked whether they are installed")]
        $vis fn hooks() -> &'static Hooks {
            installed().expect("whatever can make a command of a late feature installs that feature")
        }
    };
}
