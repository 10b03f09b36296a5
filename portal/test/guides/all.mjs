// Follows each tutorial and how-to guide as its reader would, on a demo of its own. See guides.sh.
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { home } from '../browser/server.mjs';
import { fits } from './output.mjs';
import { stepsOf, withOutputs } from './page.mjs';
import { Reader } from './reader.mjs';

const words = (process.env.GUIDES ?? '').split(' ').filter(Boolean);
const isRecording = words.includes('--record');
const named = words.filter(word => word !== '--record');
const patience = Number(process.env.PATIENCE ?? (isRecording ? 10_000 : 120_000));

const guides = globSync(join(home, 'docs/{tutorials,how-to}/*.md'))
  .sort()
  .map(file => ({ file, name: basename(file, '.md'), markdown: readFileSync(file, 'utf8') }))
  .filter(({ markdown }) => stepsOf(markdown).some(step => step.command ?? step.picture));

for (const name of named)
  assert.ok(
    guides.some(guide => guide.name === name),
    `No guide with a console block or a picture is named ${name}.`,
  );
for (const guide of guides.filter(({ name }) => !named.length || named.includes(name))) test(guide.name, () => follow(guide));

async function follow({ file, name, markdown }) {
  await using reader = new Reader();
  await reader.start();
  const outputs = new Map();
  try {
    for (const step of stepsOf(markdown)) {
      if (step.script) await reader.prepare(step.script);
      else if (step.file) reader.save(step.file, step.text);
      else if (step.command) await type(reader, step, outputs);
      else await usePortal(reader, name, step);
    }
  } finally {
    if (outputs.size) writeFileSync(file, withOutputs(markdown, outputs));
  }
  assert.deepEqual(reader.portal.faults, [], 'The browser has logged no error.');
}

/** The server works in the background, so a command is repeated until it prints what the page shows. */
async function type(reader, step, outputs) {
  const mustFail = step.command.includes('# fails');
  const endsRight = ({ exit }) => (exit !== 0) === mustFail;
  const first = await reader.type(step.command);
  const deadline = Date.now() + (step.output ? patience : 0);
  const isRight = result => endsRight(result) && fits(step.output, result.output);
  let last = first;
  while (!isRight(last) && Date.now() < deadline) {
    await setTimeout(1000);
    last = await reader.type(step.command);
  }
  if (!isRight(last)) {
    assert.ok(
      isRecording && endsRight(first),
      `$ ${step.command}exits with ${first.exit}, and prints:\n${first.output}\nThe page shows:\n${step.output}`,
    );
    console.log(`The output has changed: ${step.command}`);
    outputs.set(step, first.output);
  } else if (isRecording && !step.output.includes('...')) {
    outputs.set(step, last.output); // so that a page has the times and identifiers of one run
  }
}

async function usePortal(reader, guide, { action, picture }) {
  const steps = (await import(`./steps/${guide}.mjs`)).default;
  const step = steps[action ?? picture] ?? assert.fail(`steps/${guide}.mjs has no step ${action ?? picture}.`);
  const page = await reader.page();
  try {
    const part = await step(page, reader);
    if (picture && isRecording)
      await (part ?? page).screenshot({ path: join(home, `docs/pictures/${picture}.png`), animations: 'disabled' });
  } catch (error) {
    await reader.portal.picture(page, `failed ${guide}`);
    throw error;
  }
}
