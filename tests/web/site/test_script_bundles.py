"""A bundle behaves like its modules, or is refused. tests/browser/test_story.py runs it."""

import pytest

from academy.runtime.paths import ROOT
from labs.pages.bundles import BundleError, join_modules, list_modules
from tests.javascript.node import evaluate

OTHER = "export const b = 1;\n"
# Each export as its type and value, or for a function as the result of calling it.
COMPARE = """async ([bundle, files, call]) => {
  const anything = new Proxy(() => {}, { get: () => anything, apply: () => anything });
  globalThis.document = anything;
  const describe = async (value) => {
    if (typeof value !== "function") return [typeof value, JSON.stringify(value)];
    return [value.name, value.length, call && !/^class/.test(value) ? await value() : null];
  };
  const load = async (urls) => {
    const found = {};
    for (const url of urls)
      for (const [name, value] of Object.entries(await import(url)))
        found[name] = await describe(value);
    return found;
  };
  return [await load([bundle]), await load(files)];
}"""
SUPPORTED = r"""const early = renamed + 1;
import { b as renamed } from "./b.js";
import {
  b,
} from "./b.js";
import {} from "./b.js";
import "./b.js";
export { b } from "./b.js";
export const list = [early, b];
export const commas = { text: "a, b", sum: Math.max(1, 2), half: b / 2, third: b / 3 };
export const pattern = /[/,"'`(]\/export/.source;
export const template = `a, ${{ b }.b}, ${`${[1, 2]}`}
export const fake = 1;
import { b } from "./nowhere.js";`;
/*
export const commented = 1;
*/
export function plain() { return { export_: 1 }.import; } export const sameLine = 2;
export function* generate() {}
export class Thing {}
export async function later() {
  return (await import("./lazy.js")).lazy;
}
export const computed = async (url = "node:path") => (await import(url)).sep;
// no newline at the end"""


def load_both_ways(folder, names, bundle_folder, call):
    bundle = bundle_folder / "bundle.mjs"
    bundle.write_text(join_modules(names, lambda name: (folder / name).read_text()))
    return evaluate(COMPARE, [bundle.as_uri(), [(folder / name).as_uri() for name in names], call])


def test_every_supported_form_gives_what_the_single_modules_give(tmp_path):
    files = {"player/parts/a.js": SUPPORTED, "player/parts/b.js": OTHER}
    (tmp_path / "player/parts").mkdir(parents=True)
    (tmp_path / "package.json").write_text('{"type": "module"}')
    for name, source in (files | {"player/parts/lazy.js": "export const lazy = 7;"}).items():
        (tmp_path / name).write_text(source)
    bundled, single = load_both_ways(tmp_path, list(files), tmp_path / "player", call=True)
    assert bundled == single and single["later"] == ["later", 0, 7] and "fake" not in single


def test_the_real_bundle_exports_what_its_modules_export(tmp_path):
    bundled, single = load_both_ways(ROOT / "static", sorted(list_modules()), tmp_path, call=False)
    assert bundled == single and "definePicture" in single


@pytest.mark.parametrize(
    "statement",
    [
        "export const a = 1, c = 2;",
        "export const a = () => { return [1, 2]; },\n  c = 2;",
        "export const a = `(`, c = /[(]/;",
        "export const { a, c } = {};",
        "export const [a] = [];",
        "export const a$ = 1;",
        "export let count = 0;",
        "export var count = 0;",
        "export default 1;",
        "export default function a() {}",
        "export { a };",
        'export { b as c } from "./b.js";',
        'export * from "./b.js";',
        'export * as all from "./b.js";',
        'import b from "./b.js";',
        'import c, { b } from "./b.js";',
        'import * as b from "./b.js";',
        'import { "b" as c } from "./b.js";',
        "import { b } from './b.js';",
        'import { b } from "/static/player/b.js";',
        'import { b } from "./b.js" with { type: "json" };',
        "import.meta.url;",
        "import(`./${name}.js`);",
        'import("./" + name);',
        'await import("./b.js");',
    ],
)
def test_any_other_form_is_refused(statement):
    for before in ("", "  ", "async function first() {}\nlet second; "):
        files = {"player/a.js": f"{before}{statement}\n", "player/b.js": OTHER}
        with pytest.raises(BundleError, match=r"player/a\.js has .* cannot be bundled"):
            join_modules(list(files), files.__getitem__)


@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ("export const b = 2;\n", "both export b"),
        ('import { b } from "./a.js";\n', "imports itself"),
        ('import { c } from "./b.js";\n', "imports c, which player/b.js does not export"),
        ('import { default as c } from "./b.js";\n', "imports default"),
        ("\nif (true) /'/.test('');\n", "the ' in line 2"),
    ],
)
def test_modules_that_cannot_be_linked_or_read_are_refused(source, reason):
    files = {"player/a.js": source, "player/b.js": OTHER}
    with pytest.raises(BundleError, match=reason):
        join_modules(list(files), files.__getitem__)


def test_the_bundle_defines_no_element_since_it_may_run_before_the_page_is_parsed():
    sources = {name: (ROOT / "static" / name).read_text() for name in list_modules()}
    assert [name for name, source in sources.items() if "customElements.define" in source] == []
