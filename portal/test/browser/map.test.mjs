// The map of a site with two swapped cables. The server's answers are made here, and LinksTest checks the real ones.
import assert from 'node:assert/strict';
import { afterEach, before, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Portal } from './server.mjs';

const end = (device, port) => ({ device, port: `eth${port}`, path: `/interfaces/interface[name=eth${port}]`, state: 'up' });
const device = (role, number) => ({ id: `${role}-${number}`, name: `${role}-${number}`, managed: true, serials: [], site: 'berlin', role });
const link = (spine, port, leaf, verdict = 'as-planned') => ({ a: end(`spine-${spine}`, port), b: end(`leaf-${leaf}`, spine), verdict });
const site = (name, findings) => ({ name, devices: 6, unread: 0, portsDown: 0, drifted: 0, alarms: 0, findings });
const SWAP = 'Two cables are swapped. Exchange the plugs in spine-1 eth1 and spine-1 eth2.';
const MAP = {
  site: 'berlin',
  devices: [
    ...[1, 2].map(number => device('spine', number)),
    ...[1, 2].map(number => device('leaf', number)),
    { ...device('leaf', 3), drifted: true },
    { ...device('leaf', 4), portsDown: 1 },
    { id: '?1', name: '<b>camera</b>', managed: false, serials: [], address: '192.0.2.7' },
  ],
  links: [
    link(1, 1, 2, 'misplaced'),
    link(1, 2, 1, 'misplaced'),
    ...[3, 4].map(leaf => link(1, leaf, leaf)),
    ...[1, 2, 3, 4].map(leaf => link(2, leaf, leaf)),
    { a: end('leaf-2', 3), b: { device: '?1', port: 'lan' }, verdict: 'as-planned' },
  ],
  plans: [{ name: 'berlin' }],
  checks: [
    { plan: 'berlin', kind: 'cable', verdict: 'misplaced', text: SWAP, planned: false, ends: [end('spine-1', 1), end('spine-1', 2)] },
  ],
};
let portal;

before(async () => (portal = await Portal.start()), { timeout: 180_000 });
afterEach(() => portal.leave());

it('leads to two swapped cables with two clicks, and from there to their ports and devices', async () => {
  const page = await portal.signedIn();
  await page.route('**/api/v1/link-sites*', route => route.fulfill({ json: { sites: [site('berlin', 1), site('lyon', 0)] } }));
  await page.route('**/api/v1/links?site=berlin', route => route.fulfill({ json: MAP }));
  await page.reload();

  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Map', exact: true }).click();
  await page.getByRole('link', { name: /berlin.*1 not as planned/ }).click();
  await page.getByText(SWAP).waitFor();
  await page.getByText('<b>camera</b>', { exact: true }).waitFor();
  const top = async name => (await page.getByRole('link', { name, exact: true }).boundingBox()).y;
  assert.ok((await top('spine-2')) < (await top('leaf-1')), 'spines are above leaves');

  await page.locator('[data-tone=bad] .grip').first().dispatchEvent('click');
  await page.getByRole('region', { name: 'Cable' }).getByRole('link', { name: 'leaf-2 eth1' }).waitFor();
  await page.getByLabel('Select leaf-3').check();
  const ask = page.getByRole('region', { name: 'Selected devices' }).getByRole('link', { name: 'Ask' });
  assert.match(decodeURIComponent(await ask.getAttribute('href')), /selector=trimtab\/name in \(leaf-3\)/);
  await look(portal, page, 'map');

  await page.getByRole('link', { name: 'Table', exact: true }).click();
  await page.getByRole('row', { name: /spine-1 eth2.*leaf-1 eth1.*on another port/ }).waitFor();
  await page.getByRole('link', { name: 'Add <b>camera</b>' }).click();
  assert.equal(await page.getByPlaceholder('192.0.2.7 or host:port').inputValue(), '192.0.2.7');
});
