// The borders between the portal's folders. See docs/how-to/add-a-page.md.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { it } from 'node:test';

type Import = [from: string, to: string];

const ROOT = 'src/app';
const LIST = 'models/index.ts';
/** The built-in models, and what only they have. `.slice()` is JavaScript's. */
const MODEL_WORDS = /aether|lifecycle|provisioning|fabric|rollout|(?<![a-z])racks?\b|(?<!\.)slice/i;

const files = readdirSync(ROOT, { recursive: true, encoding: 'utf8' }).filter(file => /(?<!\.spec)\.(ts|html|scss)$/.test(file));
const codeOf = (file: string) => readFileSync(join(ROOT, file), 'utf8').replace(/(?<=^|\s)(\/\*[^]*?\*\/|\/\/ .*)/g, '');
/** Also those of types, and those that are loaded later. */
const imports = files.flatMap(file =>
  [...codeOf(file).matchAll(/(?:from |import ?\(?)'(\.[^']*)'/g)].map(([, path]): Import => [file, `${join(dirname(file), path)}.ts`]),
);

/** What each file or folder is in a circle with, by the shortest way. */
function circles(all: Import[]): string[] {
  const next = new Map<string, Import[]>(); // Node 20 has no Map.groupBy
  for (const one of all) next.set(one[0], [...(next.get(one[0]) ?? []), one]);
  return [...next.keys()].flatMap(start => {
    const ways = new Map([[start, start]]);
    for (const [end, way] of ways) {
      for (const [, to] of next.get(end) ?? []) {
        if (to === start) return [`${way} > ${to}`];
        if (!ways.has(to)) ways.set(to, `${way} > ${to}`);
      }
    }
    return [];
  });
}

const betweenFolders = imports.filter(([from, to]) => dirname(from) !== dirname(to));

it('finds the file of every import', () => {
  assert.ok(imports.length > files.length);
  assert.deepEqual(
    imports.filter(([, to]) => !files.includes(to)),
    [],
  );
});

it('has no import circle between files', () => {
  assert.deepEqual(circles(imports), []);
});

it('has no import circle between folders', () => {
  assert.deepEqual(circles(betweenFolders.map(([from, to]) => [dirname(from), dirname(to)])), []);
});

it('reaches the folder of a model only through the list, and the list only from the top', () => {
  const isAllowed = ([from, to]: Import) => (to === LIST ? dirname(from) === '.' : from === LIST);
  assert.deepEqual(
    betweenFolders.filter(one => one[1].startsWith('models/') && !isAllowed(one)),
    [],
  );
});

it('names no model in generic code', () => {
  const generic = files.filter(file => !file.startsWith('models/'));
  assert.deepEqual(
    generic.filter(file => MODEL_WORDS.test(codeOf(file))),
    [],
  );
});
