// The values of a service, on the pages of the target that holds them.
import { after, afterEach, before, it } from 'node:test';
import { look } from './accessibility.mjs';
import { Portal } from './server.mjs';

const SYSTEM = '/system/v1.0.x/system/system';
const GOLD = '/traffic-class[traffic-class-id=gold]';
const YANG = `module tiers {
  yang-version 1.1; namespace "urn:tiers"; prefix t;
  import trimtab-service { prefix svc; }
  list tier { key name; leaf name { type string; } uses svc:instance; }
}`;
const TEMPLATE = `model: tiers
version: 1.0.0
instances: /tier
targets:
  core: {model: aether, version: 2.1.0, name: core}
rules:
  - {name: class, target: core, path: "/traffic-class[traffic-class-id={name}]", value: {qci: 4}}
`;
let portal;

before(
  async () => {
    portal = await Portal.another('');
    await portal.request('PUT', `${SYSTEM}/models/model/tiers/1.0.0`, {
      source: [{ 'file-name': 'tiers.yang', text: YANG, implemented: true }],
    });
    await portal.request('POST', '/api/v1/targets', { name: 'core', model: 'aether', version: '2.1.0' });
    await portal.request('POST', '/api/v1/targets', { name: 'orders', model: 'tiers', version: '1.0.0' });
    await portal.request('PUT', `${SYSTEM}/services/service/tiers`, { template: TEMPLATE, role: 'operator', 'shared-target': ['core'] });
    await portal.request('PUT', '/tiers/v1.0.x/orders/tier/gold', {});
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(() => portal?.stop());

it('links a value to its instance in a list, on a page and in a form', async () => {
  for (const address of ['?path=/traffic-class', `?path=${GOLD}`, `/edit?path=${GOLD}&field=qci`]) {
    const page = await portal.signedIn(`targets/core${address}`);
    await page.getByRole('link', { name: 'service gold' }).first().click();
    await page.waitForURL(/targets\/orders/);
  }
});

it('overrides a service for a time', async () => {
  const page = await portal.signedIn(`targets/core?path=${GOLD}`);
  await page.getByText('The service tiers sets values here.').waitFor();
  await look(portal, page, 'values of a service');

  await page.getByRole('button', { name: 'Override' }).click();
  await page.getByLabel('Reason').fill('incident');
  await page.getByRole('button', { name: 'Override' }).click();
  await page.getByText('(overridden)').first().waitFor();
});
