//! Runs a program in Node.js before and after the rewrite.

use std::io::Write;
use std::process::{Command, Stdio};

use wasm_encoder::{
    ConstExpr, EntityType, ExportKind, ExportSection, Function, FunctionSection, GlobalSection, GlobalType,
    ImportSection, MemArg, MemoryType, TypeSection, ValType::I32,
};

use super::*;

/// Fills a memory, calls the program with several distances between its two addresses, and prints the memory each time.
const RUNNER: &str = "
    const memory = new WebAssembly.Memory({ initial: 1 }), bytes = new Uint8Array(memory.buffer, 0, 1024);
    const program = new WebAssembly.Module(require('fs').readFileSync(0));
    const { run } = new WebAssembly.Instance(program, { host: { memory, unused() {} } }).exports;
    for (const distance of [0, 3, 8, -8, 400]) {
        bytes.forEach((_, at) => (bytes[at] = at % 251));
        run(16 + distance, 16);
        console.log(bytes.join());
    }";

/// `(to, from)`: makes a frame, and copies words upwards, downwards, crosswise and into the frame.
fn copying_function() -> Function {
    let at = |offset| MemArg { offset, align: 2, memory_index: 0 };
    let mut function = Function::new([(1, I32)]);
    let mut code = function.instructions();
    code.global_get(0).i32_const(400).i32_sub().local_tee(2).drop();
    for base in (0..).step_by(40).take(copies::FEWEST_USES) {
        for (to, from) in [(0, 0), (8, 8), (16, 16), (12, 8), (4, 0), (24, 32), (32, 24)] {
            code.local_get(0).local_get(1).i64_load(at(base + from)).i64_store(at(base + to));
        }
        code.local_get(2).local_get(0).i32_load(at(base + 8)).i32_store(at(base + 8));
        code.local_get(2).local_get(0).i64_load(at(base)).i64_store(at(base));
    }
    code.end();
    function
}

fn program() -> Vec<u8> {
    let memory =
        MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
    let stack = GlobalType { val_type: I32, mutable: true, shared: false };
    let mut types = TypeSection::new();
    types.ty().function([I32, I32], []);
    let mut module = Module::new();
    module
        .section(&types)
        .section(ImportSection::new().import("host", "memory", memory).import(
            "host",
            "unused",
            EntityType::Function(0),
        ))
        .section(FunctionSection::new().function(0))
        .section(GlobalSection::new().global(stack, &ConstExpr::i32_const(1024)))
        .section(ExportSection::new().export("run", ExportKind::Func, 1))
        .section(CodeSection::new().function(&copying_function()));
    module.finish()
}

fn memory_after(wasm: &[u8]) -> String {
    let mut node = Command::new("node");
    let mut node = node.args(["-e", RUNNER]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    node.stdin.take().unwrap().write_all(wasm).unwrap();
    let output = node.wait_with_output().unwrap();
    assert!(output.status.success());
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_rewritten_program_leaves_the_same_memory_even_where_copies_overlap() {
    let program = program();
    for (copies, functions) in [(Copies::Inline, 1), (Copies::Shared, 4)] {
        let rewritten = rewrite(&program, copies).unwrap();
        assert_ne!(rewritten, program);
        assert_eq!(Functions::read(&rewritten).unwrap().bodies.len(), functions);
        assert_eq!(memory_after(&rewritten), memory_after(&program), "{copies:?}");
    }
}
