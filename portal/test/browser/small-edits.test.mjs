// One VLAN and one rule on switches that were never imported.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { home, Portal } from './server.mjs';

const SWITCHES = ['small-1', 'small-2'];
const RULES = [
  { name: 'ssh', action: 'permit' },
  { name: 'deny-all', action: 'deny' },
];
let portal, device;

before(
  async () => {
    [device, portal] = await Promise.all([Backend.device(), Portal.start()]);
    const source = ['trimtab-device.yang', 'trimtab-switching.yang'].map(name => ({
      'file-name': name,
      text: readFileSync(join(home, 'fixtures/src/main/resources/yang/device', name), 'utf8'),
      implemented: true,
    }));
    await portal.request('PUT', '/api/v1/models/small/1.0.0', { source });
    const connection = { address: '127.0.0.1', port: Number(device.at), tls: false };
    for (const [index, name] of SWITCHES.entries()) {
      await device.configure(name, '/interfaces/interface[name=eth1]', { 'trimtab-switching:vlans': [101 + index] });
      await device.configure(name, '/interfaces/interface[name=eth2]', { description: 'an access port' });
      await device.configure(name, '/acl', { rule: RULES });
      await portal.request('PUT', `/system/v1.0.x/system/system/targets/target/${name}`, { model: 'small', version: '1.0.0', connection });
    }
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await device?.stop();
  for (const name of SWITCHES) await portal.request('DELETE', `/api/v1/targets/${name}`);
  await portal.request('DELETE', '/api/v1/models/small/1.0.0');
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const change = query => portal.signedIn(`ask?devices=true&${new URLSearchParams({ selector: 'trimtab/model=small', ...query })}`);
const data = path => portal.request('GET', `/api/v1/targets/small-2/data?path=${path}`);

async function commit(page) {
  await Promise.all([page.waitForResponse(/\/commit/), page.getByRole('button', { name: /^Commit/ }).click()]);
}

it('adds a VLAN to the trunks, and keeps those of each switch', async () => {
  const page = await change({ path: '/interfaces/interface' });
  await page.getByLabel('Tick all').check();
  await button(page, 'VLANs').click();
  await page.locator('tt-many-control input').fill('30');
  await look(portal, page, 'small-edits add');
  await button(page, 'Add to 4 interfaces').click();
  await button(page, 'Import and go on').waitFor();
  await look(portal, page, 'small-edits import');
  await button(page, 'Import and go on').click();
  await button(page, 'Add 30 to VLANs on interface eth1 of 2 targets').waitFor();
  await page.getByText(/^Left out: .* small-1 \(eth2\), small-2 \(eth2\)/).waitFor();
  await commit(page);

  assert.match(JSON.stringify(await data('/interfaces')), /\[30]/);
});

it('puts a rule before another', async () => {
  const page = await change({ path: '/acl/rule' });
  await button(page, 'Insert before deny-all of small-1').click();
  assert.deepEqual(await page.locator('tt-entry-grid tbody a').allInnerTexts(), ['ssh', 'deny-all', 'ssh', 'deny-all']);
  await page.locator('#field-name').fill('dns');
  await page.locator('#field-action').selectOption({ index: 1 });
  await look(portal, page, 'small-edits insert');
  await button(page, 'Insert it in 2 lists').click();
  await button(page, 'Import and go on').click();
  await button(page, 'Add rule dns before deny-all on 2 targets').click();
  await look(portal, page, 'small-edits review');
  await commit(page);

  assert.match(JSON.stringify(await data('/acl')), /"ssh".*"dns".*"deny-all"/);
});

it('verifies a change, and shows why it was undone', async test => {
  const rule = '/system/v1.0.x/system/system/alarms/compliance-rule/small';
  await portal.request('PUT', rule, { selector: 'trimtab/model=small', path: '/acl/rule', filter: 'port = 23' });
  test.after(() => portal.request('DELETE', rule));
  const { id } = await portal.request('POST', '/api/v1/change-sets', {});
  const operations = [{ operation: 'update', target: 'small-1', path: '/acl/rule[name=telnet]', value: { action: 'permit', port: 23 } }];
  await portal.request('POST', `/api/v1/change-sets/${id}/operations`, { operations });
  const page = await portal.signedIn('changes');
  await page.getByLabel('Now, and check it').check();
  await page.getByLabel('Let it settle for').selectOption('5 seconds');
  await page.getByRole('row', { name: 'Devices that accept a login 1' }).waitFor();
  await look(portal, page, 'small-edits verify');
  await button(page, 'Commit to small-1, and check it').click();
  await page.getByText('undone, and recovered').waitFor();
  await page.getByText('A compliance rule failed the check at telnet of small-1. The change was undone, and the fault is gone.').waitFor();
  await look(portal, page, 'small-edits undone');

  await page.locator('tt-rollout-change a').first().click();
  await page.getByRole('link', { name: 'Its rollout' }).waitFor();
  await page.getByRole('row', { name: /lost small-1 telnet Compliance rule small none violated none/ }).waitFor();
});

it('goes back to the revision before the imports without an archive, and keeps what the switch had then', async () => {
  await portal.request('POST', '/api/v1/targets/small-2/import');
  await portal.request('PATCH', '/system/v1.0.x/system/system/targets/target/small-2/connection', { archive: false });
  const page = await portal.signedIn('targets/small-2/compare?from=1');
  await button(page, 'Restore revision 1').click();
  await page.getByText(/^Left out: what was only imported or adopted after revision 1 stays/i).waitFor();
  await page.getByText(/all rules hold|valid, with warnings/).waitFor();
  await look(portal, page, 'small-edits back');
  await commit(page);

  assert.deepEqual((await data('/acl')).rule, RULES);
});
