//! Makes Wasm compress better by giving every function's stack frame the same local.
//!
//! About every fifth instruction names the local that points to the frame. Its number depends on the count of
//! parameters, so equal code has unequal bytes. Here it trades places with the first parameter, which wasm-opt cannot do.

use wasm_encoder::{CodeSection, Module, RawSection};
use wasmparser::{BinaryReader, CodeSectionReader, FunctionBody, Operator, Parser, Payload, ValType};

use crate::Result;

const LOCAL_GET: u8 = 0x20;
const LOCAL_SET: u8 = 0x21;

/// The same module, in which local 0 points to the frame wherever that is possible.
pub(crate) fn put_first(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();
    // Whether the first parameter has the type of a pointer: by type, and by function.
    let (mut type_fits, mut function_fits) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let Some((id, range)) = payload.as_section() else { continue };
        let data = &wasm[range.clone()];
        match payload {
            Payload::TypeSection(types) => {
                for signature in types.into_iter_err_on_gc_types() {
                    type_fits.push(signature?.params().first() == Some(&ValType::I32));
                }
            }
            Payload::FunctionSection(functions) => {
                for signature in functions {
                    function_fits.push(type_fits.get(signature? as usize) == Some(&true));
                }
            }
            Payload::CodeSectionStart { .. } => {
                let bodies = CodeSectionReader::new(BinaryReader::new(data, range.start))?;
                let mut code = CodeSection::new();
                for (body, fits) in bodies.into_iter().zip(&function_fits) {
                    let body = body?;
                    code.raw(&if *fits { with_frame_first(&body)? } else { body.as_bytes().to_vec() });
                }
                module.section(&code);
                continue;
            }
            _ => {}
        }
        module.section(&RawSection { id, data });
    }
    Ok(module.finish())
}

fn with_frame_first(body: &FunctionBody<'_>) -> Result<Vec<u8>> {
    let mut bytes = body.as_bytes().to_vec();
    let Some(frame) = frame_local(body)? else { return Ok(bytes) };
    let (start, operators) = (body.range().start, body.get_operators_reader()?);
    let first_operator = operators.original_position() - start;
    for operator in operators.into_iter_with_offsets() {
        let (operator, at) = operator?;
        if let Operator::LocalGet { .. } | Operator::LocalSet { .. } | Operator::LocalTee { .. } = operator {
            let local = &mut bytes[at - start + 1];
            if *local == 0 || *local == frame {
                *local = frame - *local;
            }
        }
    }
    // The function begins by setting the frame's local, so until then it is free to take the first parameter.
    bytes.splice(first_operator..first_operator, [LOCAL_GET, 0, LOCAL_SET, frame]);
    Ok(bytes)
}

/// The local that a function begins by pointing to its frame, if it is not the first and its number is one byte.
fn frame_local(body: &FunctionBody<'_>) -> Result<Option<u8>> {
    use Operator::{GlobalGet, I32Const, I32Sub, LocalTee};
    let opening = body.get_operators_reader()?.into_iter().take(4).collect::<Result<Vec<_>, _>>()?;
    Ok(match opening[..] {
        [GlobalGet { .. }, I32Const { .. }, I32Sub, LocalTee { local_index: frame @ 1..128 }] => {
            u8::try_from(frame).ok()
        }
        _ => None,
    })
}
