import { Component, computed, inject, input, resource } from '@angular/core';
import { Configurations } from '../../api/configurations';
import { Problem } from '../../api/problem';
import { naturalOrder } from '../../model/natural-order';
import { child, formatPath, Path } from '../../model/path';
import { Ago } from '../../ui/ago';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { DeviceType, Site } from './plans';

const LISTS = ['device', 'virtual-machine'] as const;
const TONES = { requested: 'waiting', installing: 'waiting', ready: 'good', overdue: 'bad' } satisfies Record<string, Tone>;

interface Installation {
  status: keyof typeof TONES;
  since: string;
  deadline?: string;
  message: string;
}

type State = Partial<Record<(typeof LISTS)[number], { name: string; installation?: Installation }[]>>;

/** The machines of a site that boot from the network or have a status, each with its latest installation. */
@Component({
  selector: 'tt-machines',
  imports: [Ago, Empty, Pill, PlaceLink, ProblemNote],
  template: `
    @if (read.error(); as error) {
      <tt-problem [error]="error" />
    } @else if (rows(); as machines) {
      <div class="card tight">
        @if (machines.length) {
          <table class="table folds">
            <thead>
              <tr>
                <th>Machine</th>
                <th>Installation</th>
                <th>Since</th>
                <th>Details</th>
              </tr>
            </thead>
            <tbody>
              @for (machine of machines; track machine.name) {
                <tr>
                  <td>
                    <tt-place-link [target]="target()" [path]="machine.path">{{ machine.name }}</tt-place-link>
                  </td>
                  @if (machine.installation; as one) {
                    <td data-label="Installation">
                      <tt-pill [tone]="tones[one.status]">{{ one.status }}</tt-pill>
                    </td>
                    <td data-label="Since"><tt-ago [time]="one.since" /></td>
                    <td data-label="Details">
                      {{ one.message }}
                      @if (one.deadline) {
                        Due <tt-ago [time]="one.deadline" />.
                      }
                    </td>
                  } @else {
                    <td data-label="Installation" class="soft" colspan="3">not requested</td>
                  }
                </tr>
              }
            </tbody>
          </table>
        } @else {
          <tt-empty title="No machine boots from the network">Set how they boot in their device types.</tt-empty>
        }
      </div>
      <p class="soft not-printed">To install a machine, open it and press Install. Without a request, it boots from its disk.</p>
    }
  `,
  styles: 'p { margin-top: 12px; }',
})
export class Machines {
  private readonly configurations = inject(Configurations);
  readonly target = input.required<string>();
  readonly place = input.required<Path>();
  readonly site = input.required<Site>();
  readonly types = input.required<DeviceType[]>();

  protected readonly tones = TONES;
  protected readonly read = resource({
    params: () => ({ target: this.target(), place: this.place() }),
    loader: ({ params: { target, place }, abortSignal }) =>
      this.configurations.get<State>(target, place, { content: 'state' }, abortSignal).catch(noneIfAbsent),
  });
  private readonly state = latest(this.read, () => this.target() + formatPath(this.place()));
  protected readonly rows = computed(() => {
    const state = this.state();
    if (!state) return undefined;
    const types = new Set(this.types().flatMap(type => (type.boot === 'none' ? [] : [type.name])));
    const booting = new Set(this.site().device?.flatMap(device => (types.has(device.type) ? [device.name] : [])));
    return LISTS.flatMap(list =>
      (this.site()[list] ?? []).map(({ name }) => ({
        name,
        path: child(this.place(), list, { name }),
        installation: state[list]?.find(one => one.name === name)?.installation,
      })),
    )
      .filter(row => row.installation ?? booting.has(row.name))
      .sort((one, other) => naturalOrder(one.name, other.name));
  });

  constructor() {
    refresh(() => this.read.reload());
  }
}

function noneIfAbsent(error: unknown): State {
  if (Problem.from(error).status === 404) return {};
  throw error;
}
