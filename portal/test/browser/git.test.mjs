// A target that follows a repository.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach, before, it } from 'node:test';
import { findings, look } from './accessibility.mjs';
import { Portal } from './server.mjs';

const REPOSITORY = '/system/v1.0.x/system/system/git/repository/main';
const GOLD = '/traffic-class[traffic-class-id=gold]';
let portal;
let folder;

before(
  async () => {
    portal = await Portal.start();
    folder = mkdtempSync(join(tmpdir(), 'trimtab-git-'));
    execFileSync('git', ['init', '--quiet', '--bare', folder]);
    await portal.request('PUT', '/system/v1.0.x/system/system/targets/target/followed', { model: 'aether', version: '2.1.0' });
    await portal.request('PUT', '/aether/v2.1.x/followed/traffic-class/gold', { qci: 4, arp: 2, pdb: 100 });
    await portal.request('PUT', REPOSITORY, {
      url: folder,
      target: ['followed'],
      follow: { role: 'operator' },
      'write-back': {},
      authority: [{ name: 'priority', path: '/traffic-class/arp', owner: 'trimtab' }],
      latch: [{ name: 'delay', path: '/traffic-class/pdb', multiple: '50', 'max-jump': '100', 'hold-time': 0 }],
    });
    await portal.request('POST', '/api/v1/repositories/main/sync', {});
  },
  { timeout: 180_000 },
);
afterEach(() => portal.leave());
after(async () => {
  await portal.request('DELETE', REPOSITORY);
  await portal.request('DELETE', '/api/v1/targets/followed');
  rmSync(folder, { recursive: true });
});

it('marks each value with its owner, and overrides Git for a time', async () => {
  const page = await portal.signedIn(`targets/followed?path=${GOLD}`);
  await page.getByText('followed/traffic-class/gold.yaml').waitFor();
  for (const owner of ['Git', 'Trimtab', 'environment, latched'])
    await page.getByTitle(`Owner: ${owner}`, { exact: true }).first().waitFor();

  await page.getByRole('button', { name: 'Override' }).click();
  await page.getByLabel('Reason').fill('Incident');
  assert.deepEqual(await findings(page, width => portal.picture(page, `owners ${width}`)), []);
  await page.getByRole('button', { name: 'Override' }).click();
  await page.getByTitle('Owner: Git, overridden').first().waitFor();
  await page.getByRole('button', { name: 'End the override' }).click();
  await page.getByText('Git owns this.').waitFor();
});

it('shows what is applied, and a jump that only goes to a branch', async () => {
  await portal.request('PUT', '/aether/v2.1.x/followed/traffic-class/gold/pdb', 420);
  const page = await portal.signedIn('git');
  await page.getByRole('button', { name: 'Sync now' }).click();
  await page.getByText('applied', { exact: true }).waitFor();
  await page.getByText(/trimtab\/latch-.*-to-450/).waitFor();
  await page.getByText('so it only goes to a branch').waitFor();
  assert.deepEqual(await findings(page, width => portal.picture(page, `git ${width}`)), []);
});

it('asks in a dialog before a commit deletes something', async test => {
  const [repository, data] = [REPOSITORY.replace('main', 'first'), '/aether/v2.1.x/unfollowed'];
  const checkout = mkdtempSync(join(tmpdir(), 'trimtab-git-'));
  const git = (...words) => execFileSync('git', ['-C', checkout, '-c', 'user.name=test', '-c', 'user.email=test@example.org', ...words]);
  const classes = async () => JSON.stringify(await portal.request('GET', data));
  mkdirSync(join(checkout, 'unfollowed/traffic-class'), { recursive: true });
  writeFileSync(join(checkout, 'unfollowed/traffic-class/gold.yaml'), 'traffic-class-id: gold\nqci: 4\n');
  git('init', '--quiet', '--initial-branch', 'main');
  git('add', '.');
  git('commit', '--quiet', '--message', 'Keep only gold');
  git('clone', '--quiet', '--bare', '.', 'bare.git');
  await portal.request('POST', '/api/v1/targets', { name: 'unfollowed', model: 'aether', version: '2.1.0' });
  await portal.request('PUT', `${data}/traffic-class/silver`, { qci: 5 });
  await portal.request('PUT', repository, { url: join(checkout, 'bare.git'), target: ['unfollowed'], follow: { role: 'operator' } });
  test.after(async () => {
    await portal.request('DELETE', repository);
    await portal.request('DELETE', '/api/v1/targets/unfollowed');
    rmSync(checkout, { recursive: true });
  });
  await portal.request('POST', '/api/v1/repositories/first/sync', {});

  const page = await portal.signedIn('git');
  const dialog = page.getByRole('dialog', { name: 'Accept the effects' });
  await page.getByText('waits for consent').waitFor();
  await look(portal, page, 'a commit that waits');
  await page.getByRole('button', { name: 'Review the effects' }).click();
  await dialog.getByText(/silver/).waitFor();
  await look(portal, page, 'the question for consent');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await page.getByText('You have not accepted the effects').waitFor();
  assert.match(await classes(), /silver/);

  await page.getByRole('button', { name: 'Review the effects' }).click();
  await dialog.getByRole('button', { name: 'Accept and go on' }).click();
  await page.getByText('waits for consent').waitFor({ state: 'detached' });
  assert.doesNotMatch(await classes(), /silver/);
  for (const fault of portal.faults.splice(0)) assert.match(fault, /status of 409/);
});
