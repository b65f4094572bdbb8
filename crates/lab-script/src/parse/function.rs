//! Functions and script blocks, with their parameters and attributes.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use super::ast::{Attribute, ExprKind, Parameter, ScriptBlock, StatementKind, TypeName};
use super::literal::scoped;
use super::{MAX_SOURCE_BYTES, Parsed, Parser};
use crate::lex::Span;
use crate::lex::{ends_word, is_name, is_name_start};

/// The type and attributes before the name of a parameter or member.
#[derive(Default)]
pub(super) struct Decoration {
    pub(super) of: Option<TypeName>,
    attributes: Vec<Attribute>,
}

impl Parser<'_> {
    pub(super) fn function(&mut self, is_filter: bool, keyword: Span) -> Parsed<StatementKind> {
        let name = scoped(&self.name_after("function")?);
        self.lines()?;
        let start = self.scan.mark();
        let params = if self.is_at('(') { self.parameters()? } else { Vec::new() };
        let header = (!params.is_empty()).then(|| self.scan.text_from(start));
        let mut body = self.script_block(params)?;
        // Scripts copy a function by its text, so that text must include the parameters.
        if let Some(header) = header {
            self.kept_bytes += header.len();
            body.text = ["param", header, "\n", &body.text].concat().into();
        }
        body.declared_at = keyword.start as usize;
        if is_filter && body.process.is_none() {
            body.process = Some(std::mem::take(&mut body.end));
        }
        Ok(StatementKind::Function(name, Rc::new(body)))
    }

    pub(super) fn name_after(&mut self, keyword: &str) -> Parsed<String> {
        self.lines()?;
        match self.scan.eat_while(|c| !ends_word(c) && c != '$') {
            "" => Err(self.missing(&format!("Missing name after {keyword} keyword."))),
            name => Ok(super::command::with_plain_dashes(name)),
        }
    }

    /// Code in braces, with the parameters that were declared in front of it.
    pub(super) fn script_block(&mut self, mut params: Vec<Parameter>) -> Parsed<ScriptBlock> {
        let opened = self.expect("{", "Missing function body in function declaration.")?;
        let mut block = self.body()?;
        self.close_brace(opened)?;
        if !params.is_empty() && !block.params.is_empty() {
            let message =
                "A param statement cannot be used if arguments were specified in the function declaration.";
            return Err(super::syntax("OnlyOneParameterListAllowed", opened, message));
        }
        block.params.append(&mut params);
        Ok(block)
    }

    /// A script, or what is between the braces of a script block.
    pub(super) fn body(&mut self) -> Parsed<ScriptBlock> {
        let start = self.scan.mark();
        let mut block = ScriptBlock::default();
        self.head(&mut block)?;
        if !self.named_blocks(&mut block)? {
            block.end = self.statements()?;
        }
        let text = self.scan.text_from(start);
        self.kept_bytes += text.len();
        if self.kept_bytes > 4 * MAX_SOURCE_BYTES {
            return Err(self.too_deep());
        }
        block.text = text.into();
        block.source = self.source.clone();
        Ok(block)
    }

    /// `using` and `param`.
    fn head(&mut self, block: &mut ScriptBlock) -> Parsed<()> {
        let start = self.scan.mark();
        while self.skip_separators()? && self.ahead(Self::keyword).eq_ignore_ascii_case("using") {
            block.begin.push(self.statement()?);
        }
        block.attributes = self.attributes_before(&["param"])?.into_iter().map(Rc::new).collect();
        if self.take_keyword("param")? {
            block.params = self.parameters()?;
        } else if !block.begin.is_empty() {
            // Without parameters behind them, these are ordinary statements.
            block.begin.clear();
            self.scan.reset(start);
        }
        Ok(())
    }

    /// Reads `begin`, `process` and `end`, if the code is divided so.
    fn named_blocks(&mut self, block: &mut ScriptBlock) -> Parsed<bool> {
        const NAMES: [&str; 4] = ["begin", "process", "end", "clean"];
        let mut found = [None, None, None, None];
        while self.skip_separators()? {
            let start = self.scan.mark();
            let word = self.keyword();
            let index = NAMES.iter().position(|name| name.eq_ignore_ascii_case(word));
            let Some(index) =
                index.filter(|_| self.lines().is_ok() && (self.is_at('{') || self.scan.at_end()))
            else {
                self.scan.reset(start);
                if found.iter().all(Option::is_none) {
                    return Ok(false);
                }
                return Err(self.unexpected().hint("Put it inside the begin, process or end block.").into());
            };
            if found[index].is_some() {
                let message = format!("Script command clause '{word}' has already been defined.");
                return Err(self.syntax_error("DuplicateScriptCommandClause", &message));
            }
            found[index] = Some(self.braces("after the name of the block")?);
        }
        let [begin, process, end, clean] = found;
        block.begin.append(&mut begin.unwrap_or_default());
        block.process = process;
        block.end = end.unwrap_or_default();
        block.end.append(&mut clean.unwrap_or_default());
        Ok(true)
    }

    pub(super) fn parameters(&mut self) -> Parsed<Vec<Parameter>> {
        let (mut params, mut keys) = (Vec::new(), BTreeSet::new());
        self.in_parentheses("function parameter list", &mut |parser| {
            let mut decoration = Decoration::default();
            parser.decoration(&mut decoration)?;
            let parameter = parser.declared(decoration, false)?;
            if !keys.insert(parameter.variable.key) {
                let message = format!("Duplicate parameter ${} in parameter list.", parameter.variable.name);
                return Err(parser.syntax_error("DuplicateFormalParameter", &message));
            }
            params.push(parameter);
            Ok(())
        })?;
        Ok(params)
    }

    pub(super) fn decoration(&mut self, into: &mut Decoration) -> Parsed<()> {
        self.lines()?;
        while self.is_at('[') {
            if self.starts_attribute() {
                into.attributes.push(self.attribute()?);
            } else {
                into.of = Some(self.type_name()?);
            }
            self.lines()?;
        }
        Ok(())
    }

    /// The variable of a parameter or property, and its default.
    pub(super) fn declared(&mut self, decoration: Decoration, takes_commas: bool) -> Parsed<Parameter> {
        if !self.is_at('$') {
            return Err(self.missing("Missing ')' in function parameter list."));
        }
        let variable = self.variable()?;
        let default = self.initializer(takes_commas)?;
        Ok(Parameter {
            variable,
            of: decoration.of,
            attributes: decoration.attributes.into_iter().map(Rc::new).collect(),
            default,
        })
    }

    /// Takes the attributes here if one of the keywords follows them.
    pub(super) fn attributes_before(&mut self, keywords: &[&str]) -> Parsed<Vec<Attribute>> {
        let start = self.scan.mark();
        let mut read = VecDeque::new();
        while self.starts_attribute() {
            read.push_back((self.attribute()?, self.scan.mark()));
            self.lines()?;
        }
        if read.is_empty() || keywords.contains(&self.ahead(Self::keyword).to_ascii_lowercase().as_str()) {
            return Ok(read.into_iter().map(|(attribute, _)| attribute).collect());
        }
        self.scan.reset(start);
        self.read_ahead = read;
        Ok(Vec::new())
    }

    pub(super) fn starts_attribute(&mut self) -> bool {
        self.ahead(|it| it.scan.eat("[") && !it.attribute_name().is_empty() && it.is_at('('))
    }

    fn attribute_name(&mut self) -> &str {
        self.scan.eat_while(|c| is_name(c) || c == '.' || c == ' ').trim()
    }

    pub(super) fn attribute(&mut self) -> Parsed<Attribute> {
        if let Some((attribute, end)) = self.read_ahead.pop_front() {
            self.scan.reset(end);
            return Ok(attribute);
        }
        let opened = self.open()?;
        self.scan.bump();
        let name = self.attribute_name().rsplit('.').next().unwrap_or_default();
        let name = name.strip_suffix("Attribute").unwrap_or(name).into();
        let mut attribute = Attribute { name, values: Vec::new(), named: Vec::new() };
        self.nested(|it| it.in_parentheses("attribute", &mut |it| it.attribute_argument(&mut attribute)))?;
        self.close("]", opened, "Missing ] at end of attribute or type literal.")?;
        Ok(attribute)
    }

    fn attribute_argument(&mut self, into: &mut Attribute) -> Parsed<()> {
        if self.scan.peek().is_some_and(is_name_start) {
            let start = self.scan.mark();
            let key = self.scan.eat_while(is_name).into();
            let value =
                self.initializer(false)?.unwrap_or_else(|| self.expr(start, ExprKind::Literal(true.into())));
            into.named.push((key, value));
        } else {
            into.values.push(self.choice(false)?);
        }
        Ok(())
    }
}
