//! Rewrites optimised Wasm so that it does the same, and compresses better. wasm-opt has no pass for these steps.

mod alignment;
mod copies;
mod frames;
#[cfg(test)]
mod tests;

use wasm_encoder::{CodeSection, Encode, Module, RawSection};
use wasmparser::{BinaryReader, FunctionBody, Parser, Payload, TypeRef, ValType};

use crate::Result;

/// Where the code that copies a small value is placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Copies {
    /// Inline, which saves a call.
    Inline,
    /// In a function for each common size.
    Shared,
}

pub(crate) fn rewrite(wasm: &[u8], copies: Copies) -> Result<Vec<u8>> {
    let Functions { types, imported, mut bodies } = Functions::read(wasm)?;
    let added = if copies == Copies::Shared { copies::share(&mut bodies, imported)? } else { 0 };
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let Some((id, range)) = payload.as_section() else { continue };
        let data = match payload {
            Payload::TypeSection(_) => appended(&wasm[range], copies::SIGNATURE, added.min(1))?,
            Payload::FunctionSection(_) => appended(&wasm[range], &encoded(types), added)?,
            Payload::CodeSectionStart { .. } => {
                module.section(&code_section(&bodies)?);
                continue;
            }
            _ => wasm[range].to_vec(),
        };
        module.section(&RawSection { id, data: &data });
    }
    Ok(module.finish())
}

struct Functions {
    /// The count of the module's types.
    types: usize,
    /// The count of the imported functions, which are numbered before the module's own.
    imported: usize,
    /// With the frame first, wherever that is possible.
    bodies: Vec<Vec<u8>>,
}

impl Functions {
    fn read(wasm: &[u8]) -> Result<Self> {
        // Whether the first parameter has the type of a pointer: by type, and by function.
        let (mut type_fits, mut function_fits) = (Vec::new(), Vec::new());
        let (mut imported, mut bodies) = (0, Vec::new());
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(types) => {
                    for signature in types.into_iter_err_on_gc_types() {
                        type_fits.push(signature?.params().first() == Some(&ValType::I32));
                    }
                }
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(functions) => {
                    for signature in functions {
                        function_fits.push(type_fits.get(signature? as usize) == Some(&true));
                    }
                }
                Payload::CodeSectionEntry(body) if function_fits.get(bodies.len()) == Some(&true) => {
                    bodies.push(frames::put_first(&body)?);
                }
                Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes().to_vec()),
                _ => {}
            }
        }
        Ok(Self { types: type_fits.len(), imported, bodies })
    }
}

fn code_section(bodies: &[Vec<u8>]) -> Result<CodeSection> {
    let mut code = CodeSection::new();
    for body in bodies {
        code.raw(&alignment::without_hints(body)?);
    }
    Ok(code)
}

/// A section that lists entries, with copies of one entry appended.
fn appended(section: &[u8], entry: &[u8], times: usize) -> Result<Vec<u8>> {
    let mut reader = BinaryReader::new(section, 0);
    let count = reader.read_var_u32()? as usize + times;
    Ok([&encoded(count), &section[reader.original_position()..], &entry.repeat(times)].concat())
}

fn encoded(number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    number.encode(&mut bytes);
    bytes
}

/// The instructions of a function, each with its position in `body`.
fn operators(body: &[u8]) -> Result<Vec<(wasmparser::Operator<'_>, usize)>> {
    let reader = FunctionBody::new(BinaryReader::new(body, 0)).get_operators_reader()?;
    Ok(reader.into_iter_with_offsets().collect::<Result<_, _>>()?)
}
