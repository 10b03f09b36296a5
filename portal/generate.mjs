// Writes what the portal takes from other folders to target/api/: the types of the API, as its document describes them, the workflows
// that come with the server, and the names of its start-up settings.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { load } from 'js-yaml';
import openapiTS, { astToString } from 'openapi-typescript';

const document = load(readFileSync('../server/api/src/main/resources/dev/trimtab/api/rest/api-v1.yaml', 'utf8'));
const shared = JSON.parse(readFileSync('../api-gen/src/main/resources/openapi/components.json', 'utf8'));
delete document['x-responses']; // parts that the operations have taken in
for (const [kind, parts] of Object.entries(shared)) document.components[kind] = { ...parts, ...document.components[kind] };
mkdirSync('target/api', { recursive: true });
writeFileSync('target/api/v1.d.ts', astToString(await openapiTS(document, { emptyObjectsUnknown: true })));

const library = '../workflow/library';
const workflows = readdirSync(library).map(file => {
  const { path, value } = load(readFileSync(`${library}/${file}`, 'utf8'));
  const { name, version, title, summary } = load(value.definition).document;
  return { name, version, title, summary, path, value };
});
writeFileSync('target/api/workflows.json', JSON.stringify(workflows));

const [, ...sections] = readFileSync('../distribution/manual/settings.txt', 'utf8').split(/^## /m);
const settings = sections.flatMap(section => {
  const [heading] = section.toLowerCase().split('\n');
  const anchor = heading.replace(/[^\w -]/g, '').replaceAll(' ', '-');
  return [...section.matchAll(/^([a-z]\S*) \|/gm)].map(([, name]) => ({ name, anchor }));
});
writeFileSync('target/api/settings.json', JSON.stringify(settings));
