// Ten simulated clusters behind the adapter lifecycle, which runs inside the server.
import assert from 'node:assert/strict';
import { after, afterEach, before, it } from 'node:test';
import { findings } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { Portal } from './server.mjs';

const DATA = '/api/v1/targets/edge/data';
let portal;
let clusters;

before(
  async () => {
    [portal, clusters] = await Promise.all([Portal.start(), Backend.clusters('monitoring', 'sd-core')]);
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await clusters?.stop();
  await portal.request('DELETE', '/api/v1/targets/edge');
});

function row(page, text) {
  return page.getByRole('row').filter({ hasText: text });
}

it('adds a target with an adapter, and shows what its clusters run', async () => {
  const { hosts, configuration } = JSON.parse(clusters.at);
  const page = await portal.signedIn('new-target');
  await page.getByLabel('Name').fill('edge');
  await page.getByLabel('Model').selectOption('lifecycle 1.0.0');
  await page.getByLabel('Driven by').selectOption('lifecycle');
  await page.getByLabel('Hosts that it may call').fill(hosts.join(', '));
  assert.deepEqual(await findings(page, width => portal.picture(page, `new target ${width}`)), []);
  await page.getByRole('button', { name: 'Add to changes' }).click();
  await page.getByRole('button', { name: /^Commit/ }).click();
  await page.waitForURL(url => !url.pathname.endsWith('/changes'));
  await portal.request('PUT', DATA, configuration, 'application/yang-data+json');

  await page.goto(`${portal.url}/portal/targets/edge`);
  await page.getByRole('link', { name: 'Versions and health' }).click();
  await row(page, 'edge-10').getByText('ready').nth(1).waitFor();

  await clusters.command('unhealthy edge-03 1.0.0');
  await clusters.command('offline edge-05');
  const hold = { name: 'fair', author: 'admin', reason: 'Trade fair', expires: '2100-01-01T00:00:00Z' };
  await portal.request('PUT', `${DATA}?path=/cluster[name=edge-02]/hold[name=fair]`, hold);
  await row(page, 'edge-03').getByText('unhealthy', { exact: true }).first().waitFor();
  await row(page, 'edge-05').getByText('unknown', { exact: true }).first().waitFor();
  await row(page, 'edge-02').getByText('admin: Trade fair').waitFor();
  assert.deepEqual(await findings(page, width => portal.picture(page, `versions ${width}`)), []);

  await page.getByLabel('Find a cluster').fill('10');
  await page.getByText('1 cluster', { exact: true }).waitFor();
});

it('shows each backend of a target with its own state', async () => {
  const backend = { name: 'archive', adapter: 'git', option: [{ name: 'repository', value: `${portal.folder}/none.git` }] };
  const place = '/api/v1/targets/system/data?path=/system/targets/target[name=edge]/backend[name=archive]';
  await portal.request('PUT', place, backend);
  const page = await portal.signedIn('targets/edge/backend');
  await row(page, 'The adapter git').getByText('adapter-access/repository').waitFor();
  await row(page, 'The adapter lifecycle').waitFor();
  assert.deepEqual(await findings(page, width => portal.picture(page, `backends ${width}`)), []);
  await portal.request('DELETE', place);
});
