// Runs the tests of all files, or of those that are named, on one server and in one browser.
import { readdirSync } from 'node:fs';
import { after, describe } from 'node:test';
import { Portal } from './server.mjs';

const ENDING = '.test.mjs';
const [named, leftOut = []] = (process.env.TESTS ?? '').split('--except').map(names => names.split(' ').filter(Boolean));
if (!process.env.THOROUGH) leftOut.push('keycloak'); // takes minutes to install
const files = readdirSync(import.meta.dirname).filter(file => file.endsWith(ENDING)).map(file => file.slice(0, -ENDING.length))
  .filter(file => !leftOut.includes(file));

after(() => Portal.end());
for (const file of named.length ? named : files) describe(file, () => import(`./${file}${ENDING}`));
