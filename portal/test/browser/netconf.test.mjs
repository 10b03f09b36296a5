// From the address of a netconfd to its imported target.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { afterEach, before, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { findings } from './accessibility.mjs';
import { home, Portal } from './server.mjs';

const skip = !process.env.CI && !existsSync(`${home}.tools/bin/netconfd`) && 'test/tools/install.sh netconfd';
let portal;

before(async () => (portal = await Portal.start()), { timeout: 180_000 });
afterEach(() => portal.leave());

/** Gives its port. */
async function startDevice(test) {
  const free = createServer().listen(0, '127.0.0.1');
  await once(free, 'listening');
  const port = String(free.address().port);
  await once(free.close(), 'close');
  const folder = mkdtempSync(`${tmpdir()}/netconfd-`);
  cpSync(`${home}fixtures/src/main/resources/yang/netconf`, folder, { recursive: true });
  writeFileSync(
    `${folder}/startup.xml`,
    '<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0"><radio xmlns="urn:example:radio"><name>roof</name></radio></config>',
  );
  writeFileSync(`${folder}/sshd.log`, '');
  const device = spawn(`${home}test/tools/netconfd.sh`, [folder, port, '--module=radio'], { stdio: 'ignore' });
  test.after(() => {
    device.kill();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  });
  while (!readFileSync(`${folder}/sshd.log`, 'utf8').includes('Server listening')) {
    assert.equal(device.exitCode, null);
    await setTimeout(50);
  }
  return port;
}

it('imports a NETCONF device with its own models, also after a wrong password', { skip }, async test => {
  const port = await startDevice(test);
  const page = await portal.signedIn('add-routers');
  await page.getByLabel('Name', { exact: true }).fill('mast');
  await page.getByLabel('User', { exact: true }).fill('netconf');
  await page.getByLabel('Password').fill('wrong');
  await page.getByLabel('Address', { exact: true }).fill(`127.0.0.1:${port}`);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await page.getByText('SHA256:').waitFor();
  assert.deepEqual(await findings(page, width => portal.picture(page, `netconf device ${width}`)), []);
  await page.getByRole('button', { name: 'Accept the key and add' }).click();
  await page.getByText('refuses the login').waitFor();
  await page.getByLabel('Password').fill('secret');
  await page.getByRole('button', { name: 'Accept the key and add' }).click();
  await page.getByText('1 of 1 imported').waitFor();
  assert.equal((await portal.request('GET', '/api/v1/targets/mast')).connection['observe-only'], true);
  await page.getByRole('link', { name: 'Open mast' }).click();
  await page.getByText('roof').first().waitFor();
  await page.getByRole('button', { name: 'Show capabilities' }).waitFor();
  await portal.picture(page, 'netconf page');
  await page.getByRole('navigation', { name: 'Device' }).getByText('Configuration').click();
  await page.getByRole('region', { name: 'Versions' }).getByText('First read').waitFor();
  await page.getByRole('button', { name: 'Show the text' }).click();
  await page.getByText('<name>roof</name>').scrollIntoViewIfNeeded();
  assert.deepEqual(await findings(page, width => portal.picture(page, `netconf text ${width}`)), []);

  const second = await startDevice(test);
  await page.goto(`${portal.url}/portal/add-routers`);
  await page.getByLabel('Name', { exact: true }).fill('tower');
  await page.getByLabel('Address', { exact: true }).fill(`127.0.0.1:${second}`);
  await page.getByRole('combobox', { name: 'Login' }).selectOption('mast');
  await page.getByText('Enter the login again to add').waitFor();
  await page.getByLabel('User', { exact: true }).fill('netconf');
  await page.getByLabel('Password').fill('secret');
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await page.getByRole('button', { name: 'Accept the key and add' }).click();
  await page.getByText('1 of 1 imported').waitFor();
  const { model, connection } = await portal.request('GET', '/api/v1/targets/tower');
  assert.deepEqual([model, connection.credentials], ['mast', 'mast']);

  const state = '/api/v1/targets/system/data?content=all&path=/system/credentials/credential[name=mast]/state';
  while (!(await portal.request('GET', state))['known-hosts'].includes(`:${second} `)) await setTimeout(50);
  await page.goto(`${portal.url}/portal/credentials`);
  await page.getByRole('button', { name: 'Replace mast' }).click();
  assert.match(await page.getByLabel('Content of known_hosts').inputValue(), new RegExp(`:${port} .*\\n.*:${second} `));
  await page.getByRole('button', { name: 'Leave out file 1' }).click();
  await page.getByText('This drops the host keys or certificates of').waitFor();

  await portal.request('DELETE', '/api/v1/targets/tower');
  for (const path of ['/api/v1/targets/mast', '/api/v1/models/mast/1.0.0', '/system/v1.0.x/system/system/credentials/credential/mast'])
    await portal.request('DELETE', path);
});
