import { NgTemplateOutlet } from '@angular/common';
import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { ActionButtons } from '../../action/action-buttons';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { Query } from '../../api/http';
import { Problem } from '../../api/problem';
import { Session } from '../../api/session';
import { SYSTEM } from '../../api/targets';
import { Basket } from '../../api/basket';
import { Field, fieldsQuery, layout, Part, valueAt } from '../../model/fields';
import { brief, entryTitle, listNames, titleOf } from '../../model/names';
import { nameOf } from '../../model/objects';
import { child, contains, descend, formatPath, isEntry, parsePath, Path } from '../../model/path';
import { isState, keysOf, Schema } from '../../model/schema';
import { TargetAlarms } from '../../status/target-alarms';
import { TargetHeader } from '../../status/target-header';
import { TargetHealth } from '../../status/target-health';
import { editAccess, Observed } from '../../ui/access';
import { Attempt } from '../../ui/attempt';
import { Cards } from '../../ui/cards';
import { Crumbs } from '../../ui/crumbs';
import { Icon } from '../../ui/icon';
import { latest } from '../../ui/latest';
import { ManageButton } from '../../ui/manage-button';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { remarksAbout } from '../../ui/accounting';
import { RemarksCard } from '../../ui/remarks-card';
import { TargetSync } from '../../ui/target-sync';
import { defaultsAt, PastNote, viewOfPage } from '../../ui/view';
import { Grid } from '../../network/grid';
import { Picture } from '../../network/picture';
import { Ranking } from '../../network/ranking';
import { TargetFigures } from '../../network/target-figures';
import { BeginCard } from './begin-card';
import { ChecklistCard } from './checklist-card';
import { FlowSide } from './flow-side';
import { PartCard } from './part-card';
import { SubListCard } from './sub-list-card';
import { UsedBy } from './used-by';
import { OwnerNote } from './owner-note';
import { isPortList, isProtocolState } from '../../model/ports';
import { DeviceCards } from './device-cards';
import { DriftNote } from './drift-note';
import { PortsCard } from './ports-card';
import { OnDeviceCard } from './on-device-card';

/** What is at one place that is no list: its values, and its lists with their first entries. */
@Component({
  selector: 'tt-node-page',
  imports: [NgTemplateOutlet, TargetAlarms, TargetHeader, TargetHealth, OnDeviceCard, ActionButtons, BeginCard, Cards, ChecklistCard, Crumbs, DeviceCards, DriftNote, FlowSide, Grid, Icon, ManageButton, OwnerNote, PartCard, PastNote, Picture, Pill, PortsCard, ProblemNote, Ranking, RemarksCard, RouterLink, SubListCard, TargetFigures, TargetSync, UsedBy],
  templateUrl: './node-page.html',
  styleUrl: './node-page.scss',
})
export class NodePage {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  private readonly session = inject(Session);
  private readonly observed = inject(Observed);
  protected readonly view = viewOfPage();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly schema = input.required<Schema>();
  readonly isDevice = input(false);
  readonly showsPorts = input(false);

  private readonly layout = computed(() => {
    const { parts, lists } = layout(this.schema(), keysOf(this.schema()));
    const checklists = parts.filter(part => part.key && part.schema['x-hint']?.check);
    const first = this.schema()['x-hint']?.first ?? [];
    const rank = ({ key }: { key: string }) => (first.includes(key) ? first.indexOf(key) : first.length);
    const others = lists.filter(list => !checklists.some(({ key }) => list.key.startsWith(`${key}/`))).sort((a, b) => rank(a) - rank(b));
    const titles = listNames(others);
    return { checklists, parts: parts.filter(part => !checklists.includes(part)), lists: others.map((list, index) => ({ ...list, title: titles[index], path: descend(this.path(), list.key) })) };
  });
  protected readonly checklists = computed(() => (this.isPresent() ? this.layout().checklists : []));
  /** An entry that connects others is drawn between them, where hints say so. */
  protected readonly sides = computed(() => {
    const { left, right, first = [] } = this.schema()['x-hint'] ?? {};
    const { parts, lists } = this.layout();
    const [from, to] = [left, right].map(key => lists.find(list => list.key === key));
    return this.isEntry() && (from || to) ? { left: from, right: to, middle: parts.filter(part => !part.key || first.includes(part.key)) } : undefined;
  });
  /** Where a hint puts a list first, the lists come before the values, and the addresses of systems last. */
  protected readonly isListFirst = computed(() => this.layout().lists.some(({ key }) => key === this.schema()['x-hint']?.first?.[0]));
  protected readonly parts = computed(() => {
    const isLast = (part: Part) => Number(this.isListFirst() && part.fields.some(field => field.schema['x-hint']?.calls));
    return this.layout().parts.filter(part => !this.sides()?.middle.includes(part) && !this.isFolded(part.key)).sort((a, b) => isLast(a) - isLast(b));
  });
  protected readonly ports = computed(() => this.layout().lists.filter(({ key }) => this.isTarget() && isPortList(key)));
  protected readonly lists = computed(() => this.layout().lists.filter(list => !this.ports().includes(list) && !this.isFolded(list.key) && list !== this.sides()?.left && list !== this.sides()?.right));
  protected readonly showsProtocol = signal(false);
  private readonly isFolded = (key: string) => this.isTarget() && !this.showsProtocol() && isProtocolState(key);
  protected readonly hasFolded = computed(() => [...this.layout().parts, ...this.layout().lists].some(({ key }) => this.isFolded(key)));
  protected readonly about = computed(() => brief(this.schema().description ?? this.schema().items?.description));
  protected readonly isEntry = computed(() => isEntry(this.path()));
  protected readonly isTarget = computed(() => !this.path().length && !this.view.revision() && this.target() !== SYSTEM);
  protected readonly hasTabs = computed(() => this.isTarget() && this.isDevice());
  protected readonly isObserved = computed(() => this.observed.target() === this.target() && !this.view.revision());
  private readonly write = editAccess(this.target, this.path);
  protected readonly mayEdit = computed(() => this.write() !== 'none' && !this.view.revision() && !isState(this.schema()) && this.layout().parts.length > 0);
  protected readonly hasSetup = computed(() => this.write() === 'all' && !!this.schema()['x-hint']?.setup);
  protected readonly mayDelete = computed(() => this.mayEdit() && this.write() === 'all');
  /** The user's edits at, above or below this place. */
  private readonly edits = computed(() => this.basket.edits().filter(({ target, path }) => target === this.target() && (contains(parsePath(path), this.path()) || contains(this.path(), parsePath(path)))));
  private readonly isNew = computed(() => this.path().length > 0 && this.edits().some(({ path, before }) => before === undefined && contains(parsePath(path), this.path())));
  protected readonly isChanged = computed(() => !this.view.revision() && this.path().length > 0 && (this.basket.touches(this.target(), this.path()) || this.edits().length > 0));
  /** Whether the place has live state: it is neither of the past, nor only in the user's changes. */
  protected readonly isPresent = computed(() => !this.view.revision() && !this.isNew());
  protected readonly remarks = remarksAbout(this.target, this.path);
  protected readonly editQuery = computed(() => ({ path: formatPath(this.path()) }));
  protected readonly copyQuery = computed(() => ({ path: formatPath(child(this.path().slice(0, -1), this.path().at(-1)?.name ?? '')), from: formatPath(this.path()) }));
  protected readonly historyQuery = computed(() => ({ target: this.target(), path: this.path().length ? formatPath(this.path()) : undefined }));
  protected readonly mayDuplicate = computed(() => this.isTarget() && this.session.isAdministrator());
  protected readonly asJson = signal(false);
  protected readonly attempt = new Attempt();

  private readonly query = computed(() => ({ ...this.view.query(), ...defaultsAt(this.isDevice()) }));
  protected readonly node = resource({
    params: () => ({ target: this.target(), path: this.path(), fields: this.asJson() ? undefined : this.fields(), view: this.query() }),
    loader: ({ params: { target, path, fields, view }, abortSignal }) => this.read(target, path, fields, view, abortSignal),
  });
  protected readonly isTooLong = computed(() => !!this.node.error() && Problem.from(this.node.error()).type === 'too-long');
  protected readonly file = computed(() => this.api.address(this.target(), this.path(), this.query()));
  protected readonly shown = latest(this.node, this.path);
  protected readonly json = computed(() => JSON.stringify(this.shown(), null, 2));
  protected readonly title = computed(() => {
    const step = this.path().at(-1);
    if (!step) return nameOf(this.target());
    return this.isEntry() ? entryTitle(this.shown() as Record<string, unknown>, step.keys) : titleOf(step.name, this.schema());
  });

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.node));
  }

  /** The leaves by name: without that the answer would have all entries of all lists below. */
  private fields(): string {
    return fieldsQuery(this.layout());
  }

  /** A container in which nothing is set is no mistake. Without `fields` everything is read. */
  private async read(target: string, path: Path, fields: string | undefined, view: Query, signal: AbortSignal): Promise<unknown> {
    if (fields === '') return {}; // it has lists only
    try {
      return await (fields === undefined ? this.api.getShown(target, path, { ordered: true, ...view }, signal) : this.api.get(target, path, { fields, ...view }, signal));
    } catch (error) {
      if (Problem.from(error).status === 404 && !isEntry(path)) return {};
      throw error;
    }
  }

  protected hasValues(part: Part): boolean {
    return part.fields.some((field: Field) => valueAt(this.shown(), field.key) !== undefined);
  }

  /** Where others refer to it, a page of its own asks what becomes of them. */
  protected async delete(): Promise<void> {
    await this.attempt.run(async () => {
      if ((await this.api.references(this.target(), this.path(), this.basket.view())).length) {
        await this.router.navigate(['/targets', this.target(), 'delete'], { queryParams: this.editQuery() });
        return;
      }
      await this.basket.add([{ operation: 'delete', target: this.target(), path: formatPath(this.path()) }]);
      await this.router.navigate(['/changes']);
    });
  }
}
