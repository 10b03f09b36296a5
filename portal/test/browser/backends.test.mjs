// A device that runs already: from its address to its first revision, and what happens when somebody changes it at its console.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, describe, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { discard, home, Portal } from './server.mjs';

let portal, device;

before(async () => {
  [device, portal] = await Promise.all([Backend.device(), Portal.start()]);
  const text = readFileSync(join(home, 'fixtures/src/main/resources/yang/device/trimtab-device.yang'), 'utf8');
  await portal.request('PUT', '/api/v1/models/device/1.0.0', { title: 'A device', source: [{ 'file-name': 'trimtab-device.yang', text, implemented: true }] });
  await device.configure('switch', '/system', { hostname: 'old-name' });
}, { timeout: 180_000 });
after(async () => {
  await portal?.request('DELETE', '/api/v1/targets/switch');
  await device?.stop();
});
afterEach(() => portal.leave());

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

async function commit(page) {
  await page.getByText(/all rules hold|valid, with warnings/).waitFor();
  await page.getByRole('button', { name: 'Commit' }).click();
  await page.waitForURL(/history\/\d+$/);
}

it('adds the routers of a file with picked columns, and finds their model', async () => {
  await device.configure('koeln-1', '/system', { hostname: 'cologne' });
  const page = await portal.signedIn('add-routers');
  await page.getByLabel('A device list').check();
  const buffer = Buffer.from(`Box;Management IP;Model;Hall\nKöln 1;127.0.0.1:${device.at};C9300;east\nempty;127.0.0.1:${device.at};C9300;west`);
  await page.getByLabel('CSV or XLSX').setInputFiles({ name: 'routers.csv', mimeType: 'text/csv', buffer });
  await page.getByText('no column has the names').waitFor();
  await page.getByLabel('Column Box').selectOption('Name');
  await page.getByLabel('Column Hall').selectOption('Label hall');
  await page.getByLabel('gNMI without TLS').check();
  await page.getByRole('radio', { name: /^Manage/ }).check();
  assert.ok(await page.getByRole('radio', { name: /^All that it has/ }).isChecked());
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await page.getByText('The model device 1.0.0 fits best').waitFor();
  await look(portal, page, 'routers from a file');
  await page.getByRole('button', { name: 'Add 2 routers' }).click();
  await page.getByText('1 of 1 imported. 1 added with nothing to import.').waitFor();
  assert.equal(await page.getByText('Not imported', { exact: true }).count(), 0);
  await look(portal, page, 'imported routers');
  await device.configure('empty', '/system', { hostname: 'late' });
  await page.getByRole('button', { name: 'Read again' }).click();
  await page.getByText('2 of 2 imported').waitFor();

  assert.equal((await portal.request('GET', '/api/v1/targets/koeln-1/data?path=/system')).hostname, 'cologne');
  assert.equal((await portal.request('GET', '/api/v1/targets?selector=hall=east')).targets[0].name, 'koeln-1');
  for (const name of ['koeln-1', 'empty']) await portal.request('DELETE', `/api/v1/targets/${name}`);
});

describe('a device that runs already', () => {
  it('is added by its address, and begins with what it has', async () => {
    const page = await portal.signedIn('new-target');
    await page.getByLabel('Name').fill('switch');
    await page.getByLabel('Model').selectOption('device 1.0.0');
    await page.getByLabel('Address').fill('127.0.0.1');
    await page.getByLabel('Port').fill(device.at);
    await page.getByLabel('Encrypted').uncheck();
    await page.getByLabel('What Trimtab may do').selectOption('observe');
    await page.getByLabel('How much of it is ours').waitFor({ state: 'detached' });
    await page.getByLabel('What Trimtab may do').selectOption('report');
    await look(portal, page, 'a new target with a device');
    await page.getByRole('button', { name: 'Add to draft' }).click();
    await commit(page);
    await page.getByRole('link', { name: 'Open switch' }).click();
    await page.getByRole('link', { name: 'Read its configuration' }).click();
    await page.getByRole('button', { name: 'Read its configuration' }).click();
    await page.getByText('Found: system.').waitFor();
    await portal.picture(page, 'a device that runs already');
    await page.getByRole('button', { name: 'Import it' }).click();
    await page.waitForURL(url => !url.pathname.endsWith('/backend'));
    const { hostname } = await portal.request('GET', '/api/v1/targets/switch/data?path=/system');
    assert.equal(hostname, 'old-name');
  });

  it('has its settings grouped by what Trimtab may do, and by what is ours', async () => {
    const page = await portal.signedIn('targets/switch/backend');
    await page.getByText('Send changes, and report drift').waitFor();
    await page.getByRole('link', { name: 'Edit the connection' }).click();
    const form = page.locator('fieldset[data-key=connection]');
    await form.getByRole('button', { name: /^Show \d+ more fields/ }).click();
    await form.getByRole('heading', { name: 'Other settings' }).waitFor();
    const order = await form.locator('h2, tt-field-row').evaluateAll(all => all.map(one => one.dataset.key?.split('/').at(-1) ?? one.textContent));
    assert.deepEqual(order.slice(order.indexOf('What Trimtab may do'), order.indexOf('Other settings')), [
      'What Trimtab may do', 'observe-only', 'drift', 'drift-interval', 'drift-events', 'on-removal', 'How much of it is ours', 'exclusive', 'strict-path',
    ]);
    await look(portal, page, 'the settings of a backend');
  });

  it('names what is deleted when it becomes exclusive', async () => {
    const path = encodeURIComponent('/system/targets/target[name=switch]/connection');
    const page = await portal.signedIn(`targets/system/edit?path=${path}`);
    await page.locator('[data-key=drift] select').selectOption('correct');
    await page.locator('[data-key=exclusive] select').selectOption('true');
    await page.getByRole('button', { name: 'Add to draft' }).click();
    await page.getByRole('link', { name: /^Draft \d/ }).click();
    await page.getByText('deletes all that the device has').waitFor();
    await look(portal, page, 'a device that becomes exclusive');
    await discard(page);
  });

  it('shows what somebody has changed there, and is corrected', async () => {
    await portal.request('PATCH', '/api/v1/targets/system/data?path=/system/targets/target[name=switch]/connection', { drift: 'report', 'drift-interval': 10 });
    const page = await portal.signedIn('targets/switch/backend');
    await page.getByText('yes', { exact: true }).waitFor();
    await device.configure('switch', '/system', { hostname: 'another-name' });
    await page.getByRole('row', { name: /Hostname another-name old-name/ }).waitFor();
    await portal.picture(page, 'a device that somebody has changed');
    await page.getByRole('button', { name: 'Adopt what is there' }).click();
    await page.getByRole('row', { name: /Hostname old-name another-name/ }).waitFor();
    await discard(page);
    await page.goBack();
    await page.getByRole('button', { name: 'Correct it' }).click();
    await page.getByRole('region', { name: 'Preview of the correction' }).getByRole('row', { name: /Hostname another-name old-name/ }).waitFor();
    await look(portal, page, 'the plan of a correction');
    await page.getByRole('button', { name: 'Correct it now' }).click();
    await page.getByRole('button', { name: 'Correct it', exact: true }).waitFor({ state: 'detached' });
  });

  it('asks before an undo overwrites what somebody has changed there', async () => {
    await portal.request('PATCH', '/api/v1/targets/switch/data?path=/system', { contact: 'mine' });
    const [{ transaction }] = (await portal.request('GET', '/api/v1/transactions?limit=1')).transactions;
    const page = await portal.signedIn(`history/${transaction}`);
    await page.getByText('applied at switch').waitFor();
    await device.configure('switch', '/system', { contact: '<i>theirs</i>' });
    await page.getByRole('button', { name: /^Undo/ }).first().click();
    await page.getByText('the device has "<i>theirs</i>", and the configuration has "mine"').waitFor();
    assert.ok(await page.getByRole('button', { name: 'Undo it now' }).isDisabled());
    await look(portal, page, 'an undo that overwrites a value');
    await page.getByLabel('Overwrite the value that the device has').check();
    await page.getByRole('button', { name: 'Undo it now' }).click();
    await page.getByText('applied, over other values').waitFor();
    await page.getByText('has overwritten what the device had').waitFor();
  });

  it('shows what others have added inside our entries', async () => {
    await device.configure('switch', '/interfaces/interface[name=uplink]', { enabled: false, description: 'theirs' });
    await portal.request('PUT', '/api/v1/targets/switch/data?path=/interfaces/interface[name=uplink]', { mtu: 9000 });
    const page = await portal.signedIn('targets/switch/backend');
    await page.getByRole('heading', { name: 'Added by others' }).waitFor();
    await page.getByRole('row', { name: /Description/ }).waitFor();
    await portal.picture(page, 'a device to which others have added');
    await page.getByRole('row', { name: /Enabled.*by default/ }).getByRole('link').click();
    await page.getByRole('heading', { name: 'The device does not use these defaults' }).waitFor();
    await look(portal, page, 'an entry whose default the device does not use');
  });
});
