// A switch as it is and as it was, although Trimtab manages only one of its values.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { countClicks, home, inMenu, Portal } from './server.mjs';

const SWITCHES = ['kept-1', 'kept-2'];
const MTU = '/interfaces/interface[name=eth1]/mtu';
let portal, device;

const read = name => portal.request('GET', `/api/v1/targets/${name}/device?read=true`);
async function until(name, isWanted) {
  while (!isWanted(JSON.stringify((await read(name).catch(() => ({}))).value ?? {}))) await new Promise(go => setTimeout(go, 100));
}

before(
  async () => {
    [device, portal] = await Promise.all([Backend.device(), Portal.start()]);
    const source = ['trimtab-device.yang', 'trimtab-switching.yang'].map(name => ({
      'file-name': name,
      text: readFileSync(join(home, 'fixtures/src/main/resources/yang/device', name), 'utf8'),
      implemented: true,
    }));
    await portal.request('PUT', '/api/v1/models/kept/1.0.0', { source });
    const connection = { address: '127.0.0.1', port: Number(device.at), tls: false, drift: 'report' };
    await device.configure('kept-1', '/acl', {
      rule: [
        { name: 'ssh', action: 'permit' },
        { name: 'deny-all', action: 'deny' },
      ],
    });
    await device.configure('kept-2', '/system', { hostname: 'factory' });
    for (const name of SWITCHES) {
      await portal.request('PUT', `/system/v1.0.x/system/system/targets/target/${name}`, { model: 'kept', version: '1.0.0', connection });
    }
    await portal.request('POST', '/api/v1/transactions', {
      operations: [{ operation: 'update', target: 'kept-1', path: MTU, value: 9000 }],
    });
    await until('kept-1', text => text.includes('9000'));
    await until('kept-2', text => text.includes('factory'));
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await device?.stop();
  for (const name of SWITCHES) await portal.request('DELETE', `/api/v1/targets/${name}`);
  await portal.request('DELETE', '/api/v1/models/kept/1.0.0');
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const tabs = page => page.getByRole('navigation', { name: 'Device' }).getByRole('link');

it('shows the rules that were never imported, and takes an edit at the console back', { timeout: 180_000 }, async () => {
  const page = await portal.signedIn('targets/kept-1');
  await page.getByText('healthy', { exact: true }).waitFor();
  await page.getByText('in sync', { exact: true }).waitFor();
  assert.deepEqual(await tabs(page).allInnerTexts(), ['Overview', 'Ports', 'Configuration', 'History', 'Connection']);
  await look(portal, page, 'archive target');

  await device.configure('kept-1', '/interfaces/interface[name=eth1]', { mtu: 1400 });
  await device.configure('kept-1', '/users', { user: [{ name: 'intruder', role: 'admin' }] });
  await tabs(page).getByText('Configuration').click();
  await page.getByText('rule deny-all').waitFor();
  await page.getByText('Trimtab has 9000').waitFor();
  const versions = page.getByRole('region', { name: 'Versions' }).getByRole('listitem');
  await versions.filter({ hasText: 'Edit at the device' }).first().waitFor();
  await look(portal, page, 'archive device');

  await versions.filter({ hasText: 'Edit at the device' }).last().getByRole('link').click();
  await button(page, 'Restore the version before this change').click();
  await page.getByText('deletes the account').waitFor();
  await look(portal, page, 'archive back');
  await page.getByLabel('I accept the destructive effect').check();
  await button(page, 'Restore it now').click();
  await page.waitForURL(/history\/\d+/);
  await until('kept-1', text => text.includes('9000') && !text.includes('intruder'));
});

it('puts a switch back to an earlier time in 6 clicks', { timeout: 180_000 }, async () => {
  const earlier = new Date().toISOString();
  await portal.request('POST', '/api/v1/transactions', { operations: [{ operation: 'update', target: 'kept-1', path: MTU, value: 1234 }] });
  await until('kept-1', text => text.includes('"mtu":1234'));
  const page = await portal.signedIn('');
  const clicks = await countClicks(page);

  await inMenu(page, 'Devices').click();
  await page.getByRole('table').getByRole('link', { name: 'kept-1', exact: true }).click();
  await tabs(page).getByText('Configuration').click();
  await page.getByLabel('Time', { exact: true }).click();
  await page.keyboard.insertText(earlier);
  await page.keyboard.press('Enter');
  await button(page, 'Restore this version').click();
  await button(page, 'Restore it now').click();
  await page.waitForURL(/history\/\d+/);

  assert.equal(await clicks(), 6);
  await until('kept-1', text => text.includes('"mtu":9000'));
});

it('compares the device with a revision, and revives no account without consent', { timeout: 180_000 }, async () => {
  const { revision } = await portal.request('GET', '/api/v1/targets/kept-1');
  await device.configure('kept-1', '/interfaces/interface[name=eth1]', { mtu: 1300 });
  const page = await portal.signedIn(`targets/kept-1/compare?from=${revision}`);
  await page.getByRole('row', { name: /9000.*1300/ }).waitFor();
  await look(portal, page, 'archive compare');

  const { transactions } = await portal.request('GET', '/api/v1/transactions?target=kept-1');
  const withIntruder = transactions.findLast(one => one.targets[0].imported).targets[0].revision;
  await page.getByLabel(/^From/).selectOption(String(withIntruder));
  await page.getByText('intruder').first().waitFor();
  await button(page, `Restore revision ${withIntruder}`).click();
  await page.getByText('revives the account').waitFor();
  assert.ok(await button(page, 'Restore it now').isDisabled());
  await look(portal, page, 'archive revision');

  await page.getByLabel(/^From/).selectOption(String(revision));
  await page.getByRole('row', { name: /9000.*1300/ }).waitFor();
  await button(page, `Restore revision ${revision}`).click();
  await button(page, 'Restore it now').click();
  await page.waitForURL(/history\/\d+/);
  await until('kept-1', text => text.includes('"mtu":9000') && !text.includes('intruder'));
});

it("shows a port with the device's values, and not with the model's defaults", { timeout: 180_000 }, async () => {
  await device.configure('kept-1', '/interfaces/interface[name=eth5]', { mtu: 9100, enabled: false });
  await until('kept-1', text => text.includes('9100'));

  const page = await portal.signedIn('targets/kept-1/ports');
  await page.getByRole('row', { name: /eth5 No 9100/ }).waitFor();
  await look(portal, page, 'archive ports');

  const list = await portal.signedIn('targets/kept-1?path=/interfaces/interface');
  await list.getByRole('row', { name: /eth1.*9000/ }).waitFor();
  assert.equal(await list.getByRole('cell', { name: '1500' }).count(), 0);
  await look(portal, list, 'archive list');

  const all = await portal.signedIn('ports?selector=trimtab/name=kept-1');
  await all.getByRole('row', { name: /eth1.*9000/ }).waitFor();
  assert.equal(await all.getByRole('cell', { name: 'Yes' }).count(), 0);
  await look(portal, all, 'archive all ports');
});

it('does not call the first value of a port a new port', async () => {
  const operations = [{ operation: 'update', target: 'kept-1', path: '/interfaces/interface[name=eth7]/mtu', value: 1600 }];

  await portal.request('POST', '/api/v1/transactions', { operations });

  const { rows } = await portal.request('GET', '/api/v1/history?target=kept-1&kind=change&limit=1');
  assert.equal(rows[0].what, 'Set MTU to 1600 on interface eth7');
  await until('kept-1', text => text.includes('eth7'));
});

it('compares a switch with a spare, and replaces it', { timeout: 180_000 }, async () => {
  const page = await portal.signedIn('targets/kept-1/device');
  await page.getByLabel('The other target').fill('kept-2');
  await button(page, 'Compare').click();
  await page.getByRole('region', { name: 'Comparison' }).getByText('factory').waitFor();
  await look(portal, page, 'archive twin');

  await button(page, 'Replace').click();
  await page.getByLabel('I accept the destructive effect').check(); // the old switch still answers
  await button(page, 'Replace it now').click();
  await page.waitForURL(/history\/\d+/);
  await until('kept-2', text => text.includes('deny-all'));
  assert.deepEqual((await portal.request('GET', '/api/v1/targets/kept-1/diff?other=kept-2&read=true')).edits, []);
});

it('marks a version that has lost most of the device, until somebody accepts it', { timeout: 180_000 }, async () => {
  const rule = Array.from({ length: 40 }, (_, index) => ({ name: `rule-${index}`, action: 'permit', port: 100 + index }));
  await device.configure('kept-1', '/acl', { rule });
  await until('kept-1', text => text.includes('rule-39'));
  await device.command('kept-1 /acl');
  await until('kept-1', text => !text.includes('rule-39'));

  const page = await portal.signedIn('targets/kept-1/device');
  await page.getByText('doubted', { exact: true }).waitFor();
  await look(portal, page, 'archive doubted');
  await button(page, 'Restore the last good version').click();
  await page.getByText(/has lost most of the device, and nobody has accepted it/).waitFor();
  await button(page, 'Leave it').click();
  await button(page, 'Accept this version').click();
  await page.getByRole('region', { name: 'Doubted version' }).waitFor({ state: 'detached' });
});

it("says on a device's page that its archive is turned off", { timeout: 180_000 }, async () => {
  await portal.request('PATCH', '/system/v1.0.x/system/system/targets/target/kept-2/connection', { archive: false });

  const page = await portal.signedIn('targets/kept-2');
  await page.getByText('No new versions are made, since the archive is turned off by connection/archive.').waitFor();
  await look(portal, page, 'archive off');
});
