// Several routers: their pages, and selecting, importing, comparing and changing them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach, before, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Backend } from './backend.mjs';
import { discard, home, Portal } from './server.mjs';

const ROUTERS = ['north-1', 'north-2'];
const PORT = '/interfaces/interface[name=1/1]';
let portal, device;

before(
  async () => {
    [device, portal] = await Promise.all([Backend.device(), Portal.start()]);
    const text = readFileSync(join(home, 'fixtures/src/main/resources/yang/device/trimtab-device.yang'), 'utf8');
    await portal.request('PUT', '/api/v1/models/router/1.0.0', {
      source: [{ 'file-name': 'trimtab-device.yang', text, implemented: true }],
    });
    const connection = { address: '127.0.0.1', port: Number(device.at), tls: false, drift: 'report' };
    for (const name of ROUTERS) {
      await device.configure(name, PORT, { description: 'uplink', mtu: 1400 });
      const target = { model: 'router', version: '1.0.0', connection, label: [{ name: 'region', value: 'north' }] };
      await portal.request('PUT', `/system/v1.0.x/system/system/targets/target/${name}`, target);
    }
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await device?.stop();
  for (const name of ROUTERS) await portal.request('DELETE', `/api/v1/targets/${name}`);
  await portal.request('DELETE', '/api/v1/models/router/1.0.0');
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const menu = (page, name) => page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name, exact: true });

async function enter(control, text) {
  await control.click();
  await control.fill(text);
}

it('imports the selected routers after a preview', async () => {
  const page = await portal.signedIn('targets?search=north-');
  await page.getByText('in sync', { exact: true }).nth(1).waitFor();
  await button(page, 'Import').click();
  await page.getByText('uplink').nth(1).waitFor();
  await look(portal, page, 'routers import');
  assert.equal((await portal.request('GET', '/api/v1/targets/north-1')).revision, 0);
  await button(page, 'Import 2 targets').click();
  await page.getByText('2 imported').waitFor();
});

it('finds a router by its address and port, and says on its page that a ping got no reply', async () => {
  const page = await portal.signedIn('');
  await page.getByRole('group', { name: 'Devices healthy' }).waitFor();
  await look(portal, page, 'routers start');

  await page.getByRole('combobox', { name: 'Search' }).fill(`127.0.0.1:${device.at}`);
  await page.getByRole('option', { name: 'Address of north-1' }).click();
  await page.route('**/actions?path=*ping', route => route.fulfill({ json: { sent: 3, received: 0 } }));
  await button(page, 'Reboot').waitFor();
  await look(portal, page, 'routers actions');
  await button(page, 'Ping').click();
  await page.getByLabel('Destination').fill('192.0.2.1');
  await button(page.getByRole('dialog'), 'Ping').click();
  await page.getByText('No reply came.').waitFor();
  await look(portal, page, 'routers ping');
});

it('tests a router, and keeps the result on its page', async () => {
  const page = await portal.signedIn('targets/north-1');
  const card = page.getByRole('region', { name: 'Device test' });
  await button(card, 'Test this device').click();
  await card.getByRole('row', { name: 'login works' }).waitFor();
  await card.getByRole('row', { name: 'rollback-timer not tried' }).waitFor();
  await look(portal, page, 'routers test');
  await page.reload();
  await card.getByText('Tested').waitFor();
  await button(card, 'Test writing to a port').click();
  await page.getByRole('dialog').getByRole('textbox', { name: 'Port' }).fill('absent');
  await button(page.getByRole('dialog'), 'Test writing to a port').click();
  await page.getByText('It locks the target').waitFor();
  await look(portal, page, 'routers write test');
});

it('rolls out an MTU in 10 clicks, and shows the change', async () => {
  const page = await portal.signedIn('');
  let clicks = 0;
  await page.exposeFunction('clicked', () => clicks++);
  await page.evaluate(() => addEventListener('pointerdown', () => globalThis.clicked(), true));
  await menu(page, 'Devices').click();
  await page.getByLabel('Find a target').waitFor();
  await enter(page.getByLabel('Selector'), 'region=north');
  await page.keyboard.press('Enter');
  await button(page, 'Change').click();
  await page.getByLabel('Tick all').check();
  await button(page, 'MTU').click();
  await enter(page.locator('#field-mtu'), '9000');
  await look(portal, page, 'routers change');
  await button(page, 'Set it in 2 interfaces').click();
  await page.getByLabel('In waves').check();
  await page.getByRole('row', { name: '2 north-2' }).waitFor();
  await page.getByRole('row', { name: 'Devices that accept a login 2' }).waitFor();
  await button(page, 'Roll out to 2 targets in 2 waves').and(page.locator(':enabled')).waitFor();
  await look(portal, page, 'routers waves');
  await page.getByLabel('Let it settle for').selectOption('5 seconds');
  await button(page, 'Roll out to 2 targets in 2 waves').click();
  await page.getByText('completed', { exact: true }).waitFor();
  await page.getByRole('row', { name: /MTU 1400 9000/ }).waitFor();
  await page.getByRole('link', { name: /Wave 1 of 2: MTU 1400 → 9000 on interface 1\/1 of 2 targets$/ }).waitFor();
  await page.getByRole('row', { name: /Devices that accept a login 2 2/ }).waitFor();
  await look(portal, page, 'routers rollout');

  assert.ok(clicks <= 10, `${clicks} clicks`);
  assert.deepEqual((await portal.request('GET', '/api/v1/change-sets')).changeSets, []);
  await menu(page, 'Rollouts').click();
  await page.getByRole('row', { name: /^MTU 1400 → 9000.*completed/ }).waitFor();
});

it("shows a router's address, labels, ports, drift and changes; Back keeps the selector and closes its menu", async () => {
  await device.configure('north-1', PORT, { mtu: 1300 });
  const page = await portal.signedIn('targets');
  const comparisons = [];
  page.on('request', request => request.url().endsWith('/drift') && comparisons.push(request.url()));
  await page.getByLabel('Selector').fill('region=north');
  await page.keyboard.press('Enter');
  await page.getByText('2 selected').waitFor();
  await page.getByRole('link', { name: 'north-1', exact: true }).click();
  await page.getByText(`127.0.0.1, port ${device.at}`).waitFor();
  await page.getByRole('link', { name: 'region=north' }).waitFor();
  assert.deepEqual(comparisons, []);
  await button(page, 'Compare now').click();
  await page.getByRole('region', { name: 'Drift' }).getByText('1 difference').waitFor();
  await page.getByRole('region', { name: 'Last changes' }).getByRole('link', { name: /MTU/ }).waitFor();
  await menu(page, 'Interfaces').waitFor();
  await look(portal, page, 'routers page');

  await page.goBack();
  await menu(page, 'Interfaces').waitFor({ state: 'detached' });
  assert.equal(await page.getByLabel('Selector').inputValue(), 'region=north');
});

it('completes a question, skips other models, and compares the matches', async () => {
  const page = await portal.signedIn('ask?path=/interfaces/interface&filter=description="uplink"');
  await page.getByPlaceholder('mtu != 9000', { exact: true }).waitFor();
  await enter(page.getByRole('combobox', { name: 'Columns' }), 'mtu,desc');
  await page.getByRole('option', { name: 'mtu,description' }).click();
  await button(page, 'Ask').click();
  await page.getByRole('row', { name: /north-2.*9000 uplink/ }).waitFor();
  assert.equal(await page.getByText('in the model aether').count(), 0);
  await button(page, 'Compare').click();
  await page.getByText('1 without drift').waitFor();
  await page.getByRole('row', { name: /MTU 1300 9000/ }).waitFor();
  await portal.picture(page, 'routers compare');
  // The path is ambiguous in the whole of OpenConfig, if that is loaded.
  portal.faults = portal.faults.filter(fault => !fault.includes('status of 400'));
});

it('stops after a wave with a failure, and continues past a target without a backend', async () => {
  const page = await portal.signedIn('targets?selector=trimtab/name in (north-1,north-2,zoo)');
  const json = { total: 1, targets: [{ target: 'north-1', outcome: 'unknown' }] };
  await page.route('**/api/v1/drift?*', route => route.fulfill({ json }), { times: 1 });
  await page.getByLabel('Waves').selectOption('1');
  await button(page, 'Compare').click();
  await page.getByText('after 1 of 3 targets').waitFor();
  await look(portal, page, 'routers stopped');
  await button(page, 'Continue').click();
  await page.getByText('1 without drift').waitFor();
  await page.getByText('1 without a backend').waitFor();
});

it('lets a reader compare, but not change or import', async test => {
  await portal.request('POST', '/api/v1/users', { name: 'noc', password: 'a long password', groups: ['reader'] });
  test.after(() => portal.request('DELETE', '/api/v1/users/noc'));
  const context = await portal.newContext();
  const headers = { Authorization: `Basic ${Buffer.from('noc:a long password').toString('base64')}` };
  await context.request.post(`${portal.url}/api/v1/login?cookie=true`, { headers, failOnStatusCode: true });
  const page = await portal.show('targets?search=north-2', context);
  await button(page, 'Compare').click();
  await page.getByText('1 without drift').waitFor();
  assert.equal(await button(page, /^(Change|Import)$/).count(), 0);
});

it('pins the certificate of a gNMI router, builds its model, and repeats a failed import with other settings', async test => {
  const secured = await Backend.securedDevice();
  const folder = mkdtempSync(join(tmpdir(), 'yang-'));
  test.after(() => secured.stop().then(() => rmSync(folder, { recursive: true })));
  await secured.configure('west', '/system', { hostname: 'far-west' });
  const jar = process.env.JAVA_HOME ? `${process.env.JAVA_HOME}/bin/jar` : 'jar';
  execFileSync(jar, ['cf', join(folder, 'yang.zip'), '-C', join(home, 'fixtures/src/main/resources/yang'), 'device']);
  const page = await portal.signedIn('add-routers');
  await page.getByLabel('Address', { exact: true }).fill(`127.0.0.1:${secured.at}`);
  await page.getByLabel('Name', { exact: true }).fill('west');
  await page.getByLabel('gNMI', { exact: true }).check();
  await page.getByLabel('User', { exact: true }).fill('noc');
  await page.getByLabel('Password').fill('wrong');
  const sent = [];
  page.on('request', request => sent.push(request.postData() ?? ''));
  await button(page, 'Connect').click();
  await page.getByText('Subject: O=Example Networks. Names: none.').waitFor();
  assert.equal(sent.join().includes('wrong'), false);
  await button(page, 'Accept the certificate and connect').click();
  await page.getByText('refuses the login').waitFor();
  await look(portal, page, 'routers certificate');
  await page.getByLabel('Password').fill('secret');
  await button(page, 'Accept the certificate and connect').click();
  await page.getByText('The profile is standard, and the encoding is json-ietf').waitFor();
  await page.getByText('the model lacks modules of the device: trimtab-link').waitFor();

  await button(page, 'Build another model').click();
  await page.route('**/gnmi/model', route => route.fulfill({ status: 409, json: { detail: `No ${route.request().postDataJSON().ref}` } }), {
    times: 1,
  });
  await page.getByRole('combobox', { name: 'Repository' }).selectOption('https://git.invalid/yang');
  await page.getByLabel('Tag or branch').fill('v9');
  await button(page, 'Download').click();
  await page.getByText('No v9').waitFor();
  await page.getByLabel('Zip of YANG files').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer: Buffer.from('text') });
  await page.getByText('the file is no zip').waitFor();
  await page.getByLabel('Zip of YANG files').setInputFiles(join(folder, 'yang.zip'));
  await page.getByText('A model is built from 3 YANG files').waitFor();
  await look(portal, page, 'routers model');

  await page.getByText('More options').click();
  await page.getByLabel('Other settings').fill('target-name=empty');
  await page.waitForResponse(answer => answer.url().includes('empty'));
  await button(page, 'Add router').click();
  await page.getByText('1 added with nothing to import').waitFor();
  await button(page, 'Remove, and change the settings').waitFor();
  await look(portal, page, 'routers empty');
  await button(page, 'Remove, and change the settings').click();
  await page.getByText('More options').click();
  await page.getByLabel('Other settings').fill('get-type=config');
  await page.waitForResponse(answer => answer.url().includes('get-type'));
  await button(page, 'Add router').click();
  await page.getByText('1 of 1 imported').waitFor();
  const { model, connection } = await portal.request('GET', '/api/v1/targets/west');
  assert.deepEqual([model, connection.credentials, connection.encoding, connection['observe-only']], ['west', 'west', 'json-ietf', true]);
  await page.getByRole('link', { name: 'Open west' }).click();
  await page.getByRole('region', { name: 'Device', exact: true }).getByText('json-ietf').waitFor();
  await button(page, 'Manage').waitFor();
  await button(page, 'Ping').waitFor();
  assert.equal(await page.getByRole('link', { name: 'Edit', exact: true }).or(button(page, 'Reboot')).count(), 0);
  await look(portal, page, 'routers profile');
  await button(page, 'Manage').click();
  await page.getByRole('row', { name: 'Observe only' }).waitFor();
  await discard(page);

  await secured.configure('east', '/system', { hostname: 'far-east' });
  await page.goto(`${portal.url}/portal/add-routers`);
  await page.getByLabel('gNMI', { exact: true }).check();
  await page.getByLabel('Name', { exact: true }).fill('east');
  await page.getByLabel('Address', { exact: true }).fill(`localhost:${secured.at}`);
  await page.getByRole('combobox', { name: 'Login' }).selectOption('west');
  await page.getByText('These credentials lack the certificate of east').waitFor();
  await page.getByLabel('User', { exact: true }).fill('noc');
  await page.getByLabel('Password').fill('secret');
  for (const name of ['Connect', 'Accept the certificate and connect', 'Add router']) await button(page, name).click();
  await page.getByText('1 of 1 imported').waitFor();
  const east = await portal.request('GET', '/api/v1/targets/east');
  assert.deepEqual([east.model, east.connection.credentials], ['west', 'west']);
  await portal.request('DELETE', '/api/v1/targets/east');

  await page.goto(`${portal.url}/portal/credentials`);
  await button(page, 'Replace west').click();
  assert.match(await page.getByLabel('Content of known_certificates').inputValue(), new RegExp(`:${secured.at} SHA256:`));
  await button(page, 'Leave out file 1').click();
  await page.getByText('This drops the host keys or certificates of').waitFor();
  await look(portal, page, 'routers pins');
  for (const path of ['/api/v1/targets/west', '/api/v1/models/west/1.0.0', '/system/v1.0.x/system/system/credentials/credential/west'])
    await portal.request('DELETE', path);
});

it("chooses gNMI for gnmic's targets, and lets the person choose otherwise", async () => {
  const page = await portal.signedIn('add-routers');
  await page.getByLabel('A device list').check();
  await page
    .getByLabel('CSV or XLSX file')
    .setInputFiles({ name: 'gnmic.yaml', mimeType: 'text/yaml', buffer: Buffer.from('targets:\n  far: {address: "127.0.0.1:1"}\n') });
  await page.getByRole('radio', { name: 'gNMI', exact: true, checked: true }).waitFor();
  await page.getByRole('radio', { name: 'NETCONF' }).check();
  await page.getByText('you chose the protocol for all rows').waitFor();
  assert.equal(await page.getByRole('radio', { name: 'NETCONF' }).isChecked(), true);
});

it('refuses a new login for a list that only updates targets', async () => {
  const page = await portal.signedIn('add-routers');
  await page.getByLabel('A device list').check();
  await page.getByLabel('Update existing targets').check();
  await page
    .getByLabel('CSV or XLSX file')
    .setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from('name,site\nnorth-1,Ulm') });
  await page.getByLabel('Password').fill('secret');
  await page.getByText('A new login is only for new routers').waitFor();
  assert.equal(await button(page, 'Update').isDisabled(), true);
});

it('offers Commit only when the difference is drawn', async () => {
  const { id } = await portal.request('POST', '/api/v1/change-sets', {});
  const operations = [{ operation: 'update', target: 'north-2', path: `${PORT}/mtu`, value: 2000 }];
  await portal.request('POST', `/api/v1/change-sets/${id}/operations`, { operations });
  const page = await portal.signedIn('targets');
  let release;
  const released = new Promise(resolve => (release = resolve));
  await page.route('**/router/1.0.0/schema*', route => released.then(() => route.continue()));
  await page.goto(`${portal.url}/portal/changes`);
  await page.getByText(/all rules hold|valid, with warnings/).waitFor();
  assert.equal(await button(page, 'Commit to north-2').isDisabled(), true);
  release();
  await button(page, 'Commit to north-2').click({ trial: true });
});

it('shows a change while it is checked, and a loss with the commit before it', async test => {
  const health = [
    { title: 'up', leaf: 'enabled', value: 'true', tone: 'good' },
    { title: 'down', leaf: 'enabled', value: 'false', tone: 'bad' },
  ];
  const hints = '/api/v1/targets/system/data?path=/system/hints';
  const hint = [
    { model: 'router', path: '/', figure: [{ title: 'Ports up', path: '/interfaces/interface' }] },
    { model: 'router', path: '/interfaces/interface', health },
  ];
  await portal.request('PATCH', hints, { hint });
  test.after(() => Promise.all(hint.map(({ path }) => portal.request('DELETE', `${hints}/hint[model=router][path=${path}]`))));
  const operations = [{ operation: 'update', target: 'north-2', path: `${PORT}/description`, value: 'to the spine' }];
  const { rollout } = await portal.request('POST', '/api/v1/transactions', {
    operations,
    comment: 'Name the uplink',
    verify: { settle: 3600 },
  });
  const page = await portal.signedIn(`rollouts/${rollout}`);
  await page.getByText(/^Checking, \d+ min left$/).waitFor();
  await page.getByRole('group', { name: 'Ports up' }).getByText('1 up').waitFor();
  await page.getByText('being checked', { exact: true }).waitFor();
  await page.getByText('Nobody needs to confirm it.').waitFor();
  assert.equal(await button(page, 'Confirm').count(), 0);
  await look(portal, page, 'routers checking');
  await portal.request('POST', `/api/v1/rollouts/${rollout}/abort`, { reason: 'enough', goBack: true });
  await page.getByText('rolled back', { exact: true }).first().waitFor();

  const { transaction } = await portal.request('POST', '/api/v1/transactions', { operations, comment: 'Name it again' });
  test.after(() => portal.request('POST', `/api/v1/transactions/${transaction}/rollback`));
  const losses = [{ what: 'BGP neighbours up', path: PORT, state: 'down', since: new Date().toISOString() }];
  await page.route('**/losses', route => route.fulfill({ json: { working: 0, losses } }));
  await page.goto(`${portal.url}/portal/targets/north-2`);
  const card = page.getByRole('region', { name: 'Lost neighbours' });
  await card.getByText('(BGP neighbours): down').waitFor();
  await card.getByRole('link', { name: 'undone since' }).first().waitFor();
  const undoOf = hasText => card.getByRole('listitem').filter({ hasText }).getByRole('link', { name: 'Undo', exact: true });
  await undoOf('Name it again').waitFor();
  assert.equal(await undoOf(/Name the uplink|undone|imported/).count(), 0);
  await look(portal, page, 'routers loss');
});

it("leads from a figure to the table, whose ticked rows are compared, and to the device's value", async test => {
  const health = [
    { title: 'up', leaf: 'enabled', value: 'true', tone: 'good' },
    { title: 'switched off', leaf: 'enabled', value: 'false', tone: 'unused' },
  ];
  const hints = '/api/v1/targets/system/data?path=/system/hints';
  const hint = [
    { model: 'router', path: '/', figure: [{ title: 'Ports up', path: '/interfaces/interface' }] },
    { model: 'router', path: '/interfaces/interface', health },
  ];
  await portal.request('PATCH', hints, { hint });
  test.after(() => Promise.all(hint.map(({ path }) => portal.request('DELETE', `${hints}/hint[model=router][path=${path}]`))));
  const ports = [{ name: '1/10', enabled: false }, { name: '1/2' }];
  await portal.request('PATCH', '/api/v1/targets/north-1/data?path=/interfaces', { interface: ports });
  const page = await portal.signedIn('targets?selector=trimtab/model=router&figure=/interfaces/interface&health=up');
  await page.getByText('2 selected').waitFor();
  await button(page, /^Name/).click();
  await page.locator('tbody tr').first().getByText('north-2').waitFor();
  await page.getByLabel('Select north-2').uncheck();
  await button(page, 'Compare').click();
  await page.getByText('1 drifted').waitFor();
  assert.equal(await page.getByText('without drift').count(), 0);
  await look(portal, page, 'routers table');

  await button(page, 'Remove this filter').click();
  await page.getByLabel('Find a target').fill('127.0.0.1');
  await page.getByRole('table').first().getByRole('link', { name: 'north-1', exact: true }).click();
  await page.getByRole('navigation', { name: 'Device' }).getByRole('link', { name: 'Ports' }).click();
  await page.getByRole('row', { name: /1\/1 .*9000 On the device: 1300/ }).waitFor();
  assert.deepEqual(await page.locator('tt-ports-card tbody a').allInnerTexts(), ['1/1', '1/2', '1/10']);
  assert.equal(await page.locator('tt-ports-card').getByText('switched off').getAttribute('data-tone'), 'neutral');
  await look(portal, page, 'routers values');
});
