// The catalogue, for somebody who has rights on one enterprise only.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, it } from 'node:test';
import { load } from 'js-yaml';
import { look } from './accessibility.mjs';
import { commit, discard, home, Portal } from './server.mjs';

const SYSTEM = '/system/v1.0.x/system/system';
const read = file => readFileSync(join(home, 'examples/services/camera-network', file), 'utf8');
let portal;

before(async () => (portal = await Portal.another('')), { timeout: 180_000 });
afterEach(() => portal.leave());
after(() => portal.stop());

async function define() {
  const source = [{ 'file-name': 'camera-network.yang', text: read('camera-network.yang'), implemented: true }];
  await portal.request('PUT', '/api/v1/models/camera-network/1.0.0', { source });
  const definition = { template: read('template.yaml'), role: 'operator', 'shared-label': ['shared=yes'] };
  await portal.request('PUT', `${SYSTEM}/services/service/camera-network`, definition);
}

/** Adds the targets of the example's own test. */
async function offer() {
  for (const [target, { model, version, labels, config }] of Object.entries(load(read('tests/one-network.yaml')).targets)) {
    const label = Object.entries(labels ?? { shared: 'yes' }).map(([name, value]) => ({ name, value }));
    await portal.request('PUT', `${SYSTEM}/targets/target/${target}`, { model, version, label });
    if (config) await portal.request('PUT', `/api/v1/targets/${target}/data`, config);
  }
}

async function asOperator() {
  const user = { name: 'olga', groups: ['operator@acme', 'operator@acme-camera-network'] };
  const { password } = await portal.request('POST', '/api/v1/users', user);
  const context = await portal.newContext();
  await context.request.post(`${portal.url}/api/v1/login?cookie=true`, { headers: { Authorization: `Basic ${btoa(`olga:${password}`)}` } });
  return portal.show('services', context);
}

async function commitAndReturn(page) {
  await commit(page);
  await page.getByRole('link', { name: 'Services', exact: true }).click();
  await page.getByRole('heading').getByRole('link', { name: 'Camera network' }).click();
}

async function choose(page, action) {
  await page.getByRole('button', { name: 'More for yard' }).click();
  await page.getByRole('menuitem', { name: new RegExp(`^${action}`) }).click();
  await page.waitForURL(/changes$/);
}

it('tells administrators how to add and offer a service', async () => {
  const page = await portal.signedIn('services');
  await page.getByText('trimtab services add').waitFor();
  await portal.picture(page, 'services none');
  await define();
  await page.getByText('trimtab services offer camera-network').waitFor();
  await look(portal, page, 'services not offered');
});

it('orders, edits, suspends, resumes and deletes an instance', async () => {
  await offer();
  const page = await asOperator();
  const vlans = async () => (await portal.request('GET', '/api/v1/targets/berlin-fabric/data')).vlan.map(({ id }) => id).sort();

  await page.getByRole('button', { name: 'Order Camera network' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('yard');
  await page.getByRole('textbox', { name: 'Site' }).fill('paris');
  await page.getByRole('textbox', { name: 'UPF' }).fill('upf-yard');
  assert.equal(await page.getByLabel(/VLAN|Subnet|Mode|Adopt/).count(), 0);
  await page.getByRole('button', { name: 'Review changes' }).click();
  await page.getByText('a rule does not hold').waitFor();
  await look(portal, page, 'services refused');

  await page.getByRole('textbox', { name: 'Site' }).fill('berlin');
  await page.getByRole('button', { name: 'Review changes' }).click();
  await page.getByRole('link', { name: 'Slice acme-yard-cameras' }).waitFor();
  assert.equal(await page.getByRole('button', { name: /^Undo / }).count(), 1);
  assert.equal(await page.getByText('edge-01').count(), 0);
  await portal.picture(page, 'services review');
  await commitAndReturn(page);
  await page.getByText('It has values that you may not read').waitFor();
  await look(portal, page, 'services instances');

  await page.getByRole('link', { name: 'Edit yard' }).click();
  await page.getByLabel('Uplink').fill('20');
  await page.getByRole('button', { name: 'Review changes' }).click();
  await page.getByRole('link', { name: 'Device group acme-yard-cameras' }).waitFor();
  await commitAndReturn(page);

  await choose(page, 'Detach'); // needs rights on the shared targets
  await page.getByText('cannot be committed yet').waitFor();
  await portal.picture(page, 'services detach');
  await discard(page);
  await page.goBack();

  for (const [action, expected] of Object.entries({ Suspend: [100, 899], Resume: [100, 899, 900], Delete: [100, 899] })) {
    await choose(page, action);
    await commitAndReturn(page);
    assert.deepEqual(await vlans(), expected);
  }
  await page.getByText('Nothing is ordered yet').waitFor();
});
