import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Archive, DeviceVersion, GoBack } from '../../api/archive';
import { editsOf } from '../../api/transactions';
import { accessFor, writeAccess } from '../../ui/access';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { TargetHeader } from '../../status/target-header';
import { DeviceText } from '../../ui/device-text';
import { EditsTable } from '../../ui/edits-table';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { parseTime, TIME_EXAMPLES } from '../../ui/user-time';
import { OwnTextCard } from './own-text-card';
import { RestoreCard } from './restore-card';

const VERSIONS = 10;
const VERSIONS_MAX = 1000;

/** All that a device has or had, its versions, its difference to another device, and the way back. */
@Component({
  selector: 'tt-device',
  imports: [Ago, TargetHeader, DeviceText, EditsTable, OwnTextCard, Pill, ProblemNote, RestoreCard, RouterLink],
  templateUrl: './device.html',
  styleUrl: './device.scss',
})
export class DevicePage {
  private readonly api = inject(Archive);
  private readonly router = inject(Router);
  readonly target = input.required<string>();
  /** The time that is shown; the present if there is none. */
  readonly at = input<string>();
  /** The target that it is compared with. */
  readonly with = input<string>();

  protected readonly examples = TIME_EXAMPLES;
  protected readonly write = writeAccess(this.target, signal([]));
  protected readonly readsText = accessFor('read-text', this.target, signal([]));
  protected readonly attempt = new Attempt();
  protected readonly isWrongTime = signal(false);
  protected readonly limit = signal(VERSIONS);
  protected readonly back = linkedSignal<string, GoBack | undefined>({
    source: () => `${this.target()} ${this.at()}`,
    computation: () => undefined,
  });

  protected readonly device = resource({
    params: () => ({ target: this.target(), at: this.at() }),
    loader: ({ params: { target, at }, abortSignal }) => this.api.device(target, { at, read: !at }, abortSignal),
  });
  protected readonly shown = latest(this.device, () => `${this.target()} ${this.at()}`);
  /** A read of the device may have added one. */
  private readonly versions = resource({
    params: () => ({ target: this.target(), limit: this.limit(), newest: this.shown()?.time }),
    loader: ({ params: { target, limit }, abortSignal }) => this.api.versions(target, limit, abortSignal),
  });
  protected readonly listed = latest(this.versions, this.target);
  /** The newest version, if it is doubted. */
  protected readonly loss = computed(() => this.listed()?.versions.find((one, index) => !index && one.doubted));
  protected readonly hasMore = computed(() => !!this.listed()?.next && this.limit() < VERSIONS_MAX);
  protected readonly version = computed(() =>
    this.at() ? this.listed()?.versions.find(one => one.time === this.shown()?.time) : undefined,
  );
  protected readonly changed = computed(() => {
    const one = this.version();
    return one ? editsOf([{ target: this.target(), edits: [...one['device-edits'], ...one['own-edits']] }]) : [];
  });
  protected readonly twin = resource({
    params: () => (this.with() ? { target: this.target(), other: this.with(), at: this.at() } : undefined),
    loader: async ({ params: { target, other, at }, abortSignal }) => {
      const found = await this.api.difference(target, { other, 'from-time': at, 'to-time': at, read: true }, abortSignal);
      return { ...found, edits: editsOf([found]) };
    },
  });

  protected title(one: DeviceVersion): string {
    const names = one.authors.map(author => author.user).join(', ');
    const parts = [
      one['device-edits'].length ? `Edit at the device${names && ` by ${names}`}` : '',
      one['own-edits'].length ? 'Change by Trimtab' : '',
    ];
    return parts.filter(Boolean).join('; ') || (one.previous ? 'Skipped or hidden values' : 'First read');
  }

  protected async accept(): Promise<void> {
    await this.attempt.run(() => this.api.accept(this.target()));
    this.versions.reload();
  }

  protected show(text: string): void {
    const time = parseTime(text);
    this.isWrongTime.set(!time);
    if (time) this.go({ at: time.end.toISOString() });
  }

  protected go(queryParams: Record<string, string | null>): void {
    void this.router.navigate([], { queryParams, queryParamsHandling: 'merge' });
  }

  protected more(): void {
    this.limit.update(limit => Math.min(VERSIONS_MAX, 5 * limit));
  }
}
