//! Finding elements as a screen reader would name them.
//!
//! The browser computes role and name from its accessibility tree; nothing is guessed from attributes. That is slow,
//! so a script first picks the elements that could have the role and that mention the name.

use std::fmt;

use fantoccini::Locator;
use fantoccini::elements::{Element, ElementRef};
use fantoccini::error::{CmdError, ErrorStatus};
use serde_json::{Value, json};

use super::setup::is_firefox;
use super::tab::Tab;

/// How an element is written in WebDriver's JSON.
const ELEMENT_KEY: &str = "element-6066-11e4-a52e-4f735466cecf";

/// The errors after which a click is retried.
const NOT_YET: [ErrorStatus; 2] = [ErrorStatus::ElementClickIntercepted, ErrorStatus::ElementNotInteractable];

/// Visible elements that match a selector and mention a text somewhere a name can come from. Chromium also
/// compares the role and the name here; Firefox tells them only to its driver.
const CANDIDATES: &str = r"
    const [selector, role, name, root, isFirefox] = arguments;
    const plain = (text) => String(text ?? '').replace(/\s+/g, '');
    const mentions = (element) => [
        element.textContent, element.ariaLabel, element.title, element.alt, element.value, element.placeholder,
        ...[...(element.labels ?? [])].map((label) => label.textContent),
        ...(element.getAttribute('aria-labelledby') ?? '').split(/\s+/).filter(Boolean)
            .map((id) => document.getElementById(id)?.textContent),
        ...[...element.querySelectorAll('[aria-label], [alt], title')]
            .map((inner) => inner.ariaLabel ?? inner.alt ?? inner.textContent),
    ].map(plain).join(' ').includes(plain(name));
    return [...(root ?? document).querySelectorAll(selector)]
        .filter((element) => element.checkVisibility({ visibilityProperty: true }) && mentions(element))
        .filter((element) => isFirefox
            || element.computedRole === role && (name === null || element.computedName === name));
";

pub struct PageElement<'a> {
    tab: &'a Tab,
    element: Element,
    /// The selector that found it, by which a click or a reading finds its successor if the page has drawn it again.
    selector: Option<String>,
}

impl Tab {
    /// The one visible element with this role and exactly this name, once it is there.
    pub fn find(&self, role: &str, name: &str) -> PageElement<'_> {
        self.find_under(None, role, name)
    }

    /// Whether such an element is visible right now.
    pub fn has(&self, role: &str, name: &str) -> bool {
        !self.find_all(role, name).is_empty()
    }

    /// All visible elements with this role and exactly this name, right now.
    pub fn find_all(&self, role: &str, name: &str) -> Vec<PageElement<'_>> {
        self.matching(None, role, Some(name))
    }

    /// All visible elements with this role, right now, in the order of the page.
    pub fn all(&self, role: &str) -> Vec<PageElement<'_>> {
        self.matching(None, role, None)
    }

    /// Waits for the first element that matches a selector. Use it for elements without a role.
    pub fn css(&self, selector: &str) -> PageElement<'_> {
        let find = |tab: &Tab| tab.session().try_wait(tab.session().client.find(Locator::Css(selector))).ok();
        PageElement { tab: self, element: self.wait_for(selector, find), selector: Some(selector.to_owned()) }
    }

    /// The focused element.
    pub fn focused(&self) -> PageElement<'_> {
        PageElement {
            tab: self,
            element: self.session().wait("asking for the focus", self.session().client.active_element()),
            selector: None,
        }
    }

    fn find_under(&self, root: Option<&PageElement<'_>>, role: &str, name: &str) -> PageElement<'_> {
        self.wait_for(&format!("{role} \"{name}\""), |tab| {
            let mut found = tab.matching(root, role, Some(name));
            assert!(
                found.len() < 2,
                "{} times {role} \"{name}\": look inside one part of the page",
                found.len()
            );
            found.pop()
        })
    }

    fn matching(
        &self,
        root: Option<&PageElement<'_>>,
        role: &str,
        name: Option<&str>,
    ) -> Vec<PageElement<'_>> {
        self.start_screen_reader();
        let root = root.map_or(Value::Null, PageElement::as_argument);
        let found = self.script(
            CANDIDATES,
            &[json!(selector(role)), json!(role), json!(name), root, json!(is_firefox())],
        );
        let ids = found.as_array().into_iter().flatten().filter_map(|value| value.get(ELEMENT_KEY)?.as_str());
        let matches = |it: &PageElement<'_>| it.role() == role && name.is_none_or(|name| it.name() == name);
        ids.map(|id| self.page_element(id)).filter(|it| !is_firefox() || matches(it)).collect()
    }

    fn page_element(&self, id: &str) -> PageElement<'_> {
        let element =
            Element::from_element_id(self.session().client.clone(), ElementRef::from(id.to_owned()));
        PageElement { tab: self, element, selector: None }
    }
}

impl<'a> PageElement<'a> {
    /// The one visible element inside this one with this role and exactly this name, once it is there.
    pub fn find(&self, role: &str, name: &str) -> PageElement<'a> {
        self.tab.find_under(Some(self), role, name)
    }

    /// All visible elements inside this one with this role, right now, in the order of the page.
    pub fn all(&self, role: &str) -> Vec<PageElement<'a>> {
        self.tab.matching(Some(self), role, None)
    }

    /// The role a screen reader speaks; empty when the element has gone meanwhile.
    pub fn role(&self) -> String {
        self.tab.session().computed(self.element.element_id().as_ref(), "computedrole").unwrap_or_default()
    }

    /// The name a screen reader speaks; empty when the element has gone meanwhile.
    pub fn name(&self) -> String {
        self.tab.session().computed(self.element.element_id().as_ref(), "computedlabel").unwrap_or_default()
    }

    /// Scrolls to the element, waits until it is visible and uncovered, and clicks its centre.
    pub fn click(&self) {
        match self.free_centre() {
            Some([x, y]) => self.tab.click_at(x, y),
            None => self.click_by_driver(),
        }
    }

    fn free_centre(&self) -> Option<[f64; 2]> {
        let target = self.selector.as_ref().map_or_else(|| self.as_argument(), |selector| json!(selector));
        let aim = include_str!("aim.js").replace("export ", "") + "return aim(arguments[0])";
        serde_json::from_value((!is_firefox()).then(|| self.tab.script(&aim, &[target]))?).ok()
    }

    /// The driver deals with frames and scrolling, but sends Chromium sixty messages for one click.
    fn click_by_driver(&self) {
        self.tab.wait_until("it can be clicked", |tab| {
            let current = self.selector.as_ref().map(|selector| tab.css(selector).element);
            let is_replaced =
                |why: &ErrorStatus| current.is_some() && *why == ErrorStatus::StaleElementReference;
            match tab.session().try_wait(current.as_ref().unwrap_or(&self.element).click()) {
                Ok(()) => true,
                Err(CmdError::Standard(why)) if NOT_YET.contains(&why.error) || is_replaced(&why.error) => {
                    false
                }
                Err(error) => panic!("clicking {self}: {error}"),
            }
        });
    }

    /// The element's visible text.
    pub fn text(&self) -> String {
        match (self.tab.session().try_wait(self.element.text()), &self.selector) {
            (Err(CmdError::Standard(why)), Some(selector))
                if why.error == ErrorStatus::StaleElementReference =>
            {
                self.tab.css(selector).text()
            }
            (text, _) => text.unwrap_or_else(|error| panic!("reading text: {error}")),
        }
    }

    /// An attribute as it is written.
    pub fn attribute(&self, name: &str) -> Option<String> {
        self.tab.session().wait("reading an attribute", self.element.attr(name))
    }

    /// Whether the element can be used now.
    pub fn is_enabled(&self) -> bool {
        self.tab.session().wait("asking whether it is enabled", self.element.is_enabled())
    }

    /// The element as an argument for [`Tab::script`].
    pub fn as_argument(&self) -> Value {
        json!({ ELEMENT_KEY: self.element.element_id().as_ref() })
    }
}

impl fmt::Display for PageElement<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} \"{}\"", self.role(), self.name())
    }
}

/// A selector for the elements that can have a role, either explicitly or by their HTML tag.
fn selector(role: &str) -> String {
    let native = match role {
        "banner" => "header",
        "button" => "button, summary, input[type=button], input[type=submit]",
        "cell" | "gridcell" => "td",
        "checkbox" => "input[type=checkbox]",
        "columnheader" => "th",
        "combobox" => "select, input[list]",
        "dialog" => "dialog",
        "heading" => "h1, h2, h3, h4, h5, h6",
        "image" | "img" => "img, svg",
        "link" => "a[href]",
        "list" => "ul, ol",
        "listitem" => "li",
        "main" => "main",
        "navigation" => "nav",
        "option" => "option",
        "progressbar" => "progress",
        "radio" => "input[type=radio]",
        "region" => "section",
        "row" => "tr",
        "rowheader" => "th",
        "slider" => "input[type=range]",
        "spinbutton" => "input[type=number]",
        "status" => "output",
        "table" => "table",
        "textbox" => "textarea, input:not([type]), input[type=text], input[type=search]",
        _ => "",
    };
    let written = format!("[role={role}]");
    if native.is_empty() { written } else { format!("{written}, {native}") }
}
