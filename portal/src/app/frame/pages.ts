import { computed, inject, Injectable, resource, signal } from '@angular/core';
import START_UP from '@settings';
import { MANUAL } from '../api/manual';
import { Session } from '../api/session';
import { Rights } from '../api/rights';
import { FoundNode, Schemas } from '../api/schemas';
import { SYSTEM, Targets } from '../api/targets';
import { label } from '../model/names';
import { nameOf } from '../model/objects';
import { EXTENSIONS, MenuEntry, Page } from '../ui/extension';
import { Place } from './place';

type Listed = Omit<MenuEntry, 'group'>;

const SETTINGS_MAX = 1000;
/** At most so many models are searched, since each takes a request. */
const MODELS_MAX = 8;

/** Without a manual, the page of the server says where to find it. */
function inManual(page: string): Pick<Page, 'link' | 'href'> {
  return { link: '/server', href: MANUAL && MANUAL + page };
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[^\s()_-]+/g) ?? [];
}

/** Returns the pages that have a word beginning with each word of the text. */
function matching(pages: Page[], text: string): Page[] {
  const wanted = wordsOf(text);
  return pages.filter(
    ({ name, words = '' }) => wanted.length && wanted.every(one => wordsOf(`${name} ${words}`).some(word => word.startsWith(one))),
  );
}

/** A setting is on the page of the outermost list around it, else on its own or that of its container. */
function pageOfSetting(target: string, node: FoundNode): Page {
  const names = node.path.split('/').slice(target === SYSTEM ? 2 : 1);
  const above = (path: string) => path.slice(0, path.lastIndexOf('/'));
  const path = node.keys.length ? above(node.keys[0]) : node['has-members'] ? node.path : above(node.path);
  const about = [nameOf(target), ...names.slice(0, -1).map(label)].join(' / ');
  return {
    name: node.title ?? label(names.at(-1) ?? 'Server settings'),
    about,
    words: names.join(' ').replaceAll('-', ' '),
    link: `/targets/${target}`,
    query: { path },
  };
}

/** The pages that this person is offered, for the menu and the search. */
@Injectable({ providedIn: 'root' })
export class Pages {
  private readonly session = inject(Session);
  private readonly rights = inject(Rights);
  private readonly schemas = inject(Schemas);
  private readonly targets = inject(Targets);
  private readonly place = inject(Place);
  private readonly extensions = inject(EXTENSIONS);
  /** The server's own settings, for those who may read them, without those of features that it lacks. */
  private readonly settings = resource({
    params: () => this.session.person() ?? undefined,
    loader: async ({ params: { refusedSettings = [] } }) => {
      if ((await this.rights.access('read', SYSTEM)) !== 'all') return [];
      const nodes = await this.schemas.nodes(await this.targets.get(SYSTEM), { limit: SETTINGS_MAX });
      return nodes
        .filter(({ path }) => !refusedSettings.some(one => `${path}/`.startsWith(`${one}/`)))
        .map(node => pageOfSetting(SYSTEM, node));
    },
  });
  /** These are the pages of the target that was looked at last. */
  readonly ofTarget = signal<Page[]>([]);

  /** Pages that are about no target; a new one is entered here, or in the `menu` of its feature. */
  readonly groups = computed<{ name: string; pages: Listed[] }[]>(() =>
    [
      this.group('Operate', [
        { name: 'Start', icon: 'home', link: '/', words: this.session.has('alarms') ? 'home alarms status' : 'home status', rank: 10 },
        { name: 'Targets', icon: 'target', link: '/targets', rank: 20 },
        { name: 'Ask', icon: 'question', link: '/ask', words: 'question query report', rank: 25 },
        { name: 'Workflows', icon: 'play', link: '/workflows', rank: 40, lists: '/api/v1/workflow-instances?limit=1' },
        { name: 'History', icon: 'clock', link: '/history', words: 'transactions undo rollback' },
        { name: 'Changes', link: '/changes', words: 'review commit', isUnlisted: true },
        { name: 'Your sessions', link: '/sessions', isUnlisted: true },
        { name: 'Change password', link: '/password', isUnlisted: true },
        { name: 'Manual', ...inManual(''), words: 'help docs documentation tutorials', isUnlisted: true },
      ]),
      this.session.mayAudit() &&
        this.group('Who may do what', [
          { name: 'People', icon: 'person', link: '/people', words: 'users service accounts tokens' },
          { name: 'Roles', icon: 'lock', link: '/roles', words: 'rights permissions' },
          { name: 'Audit', icon: 'eye', link: '/audit', words: 'log' },
        ]),
      this.session.isAdministrator() &&
        this.group('This server', [
          { name: 'Models', icon: 'tree', link: '/models', words: 'yang', rank: 10 },
          { name: 'Credentials', icon: 'key', link: '/credentials', words: 'secrets logins keys', rank: 20 },
          { name: 'Plugin hosts', icon: 'plug', link: '/plugins' },
          { name: 'Nodes', icon: 'nodes', link: '/nodes', words: 'cluster leader' },
          { name: 'Backup and settings', icon: 'sliders', link: '/server', words: 'version' },
          { name: 'Restore report', link: '/restore-report', words: 'recovery', isUnlisted: true },
          { name: 'New target', link: '/new-target', words: 'add', isUnlisted: true },
          { name: 'Add routers', link: '/add-routers', words: 'switch netconf file csv xlsx inventory', isUnlisted: true },
          { name: 'New model', link: '/new-model', words: 'add yang', isUnlisted: true },
        ]),
    ].filter(group => group !== false),
  );

  private group(name: MenuEntry['group'], pages: Listed[]): { name: string; pages: Listed[] } {
    const added = this.extensions.flatMap(({ menu = [] }) => menu).filter(({ group }) => group === name);
    return { name, pages: [...pages, ...added].sort((one, other) => (one.rank ?? 100) - (other.rank ?? 100)) };
  }

  /** The pages and the server's own settings that match a text. */
  find(text: string): Page[] {
    const general = this.groups().flatMap(({ name, pages }) => pages.map(page => ({ about: name, ...page })));
    return matching([...this.ofTarget(), ...general, ...(this.settings.hasValue() ? this.settings.value() : [])], text);
  }

  /** The settings of the models in use, and those that the server reads at its start. */
  async findSettings(text: string): Promise<Page[]> {
    const startUp = START_UP.map(({ name, anchor }) => ({
      name,
      about: 'Start-up setting',
      words: 'trimtab', // as its variable begins
      ...inManual(`reference/settings.html#${anchor}`),
    }));
    const ofModels = await this.settingsOfModels(text).catch(() => []);
    return matching([...ofModels, ...(this.session.isAdministrator() ? startUp : [])], text);
  }

  /** Each leads to the target that was looked at last, else to the first one of its model. */
  private async settingsOfModels(text: string): Promise<Page[]> {
    const targets = (await this.targets.list()).filter(({ name }) => name !== SYSTEM);
    const found = [...Map.groupBy(targets, ({ model }) => model).values()].slice(0, MODELS_MAX).map(async same => {
      const target = same.find(({ name }) => name === this.place.at()?.target) ?? same[0];
      const nodes = await this.schemas.nodes(target, { q: text, kind: 'setting', limit: 20 });
      return nodes.map(node => pageOfSetting(target.name, node));
    });
    return (await Promise.all(found)).flat();
  }
}
