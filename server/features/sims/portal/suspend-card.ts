import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events, isAbout } from '@portal/api/events';
import { formatPath, isEntry, Path } from '@portal/model/path';
import { Ago } from '@portal/ui/ago';
import { Attempt } from '@portal/ui/attempt';
import { latest } from '@portal/ui/latest';
import { Pill } from '@portal/ui/pill';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { renewal } from '@portal/ui/renewal';
import { Shortfall } from '@portal/ui/shortfall';
import { Phones, Report, Step, stepOf } from './phones';
import { ResumeQuestion } from './resume-question';
import { isWithdrawn, standingOf } from './standing';

/** On a device's page: whether it is on the network, and the button that suspends or resumes it. */
@Component({
  selector: 'tt-suspend-card',
  imports: [Ago, Pill, ProblemNote, ResumeQuestion, RouterLink],
  template: `
    @if (phone.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="phone.reload()" />
    } @else if (shown(); as one) {
      <section class="card" aria-label="Service">
        <div class="row">
          <h2>Service</h2>
          <tt-pill role="status" [tone]="standing(one).tone">{{ standing(one).text }}</tt-pill>
          @if (report()) {
            <tt-pill tone="bad">reported lost</tt-pill>
          }
          <div class="grow"></div>
          @if (access.value() === 'change' && !asked().length && stepOf(one); as step) {
            <button type="button" class="button" [class.danger]="step === 'Suspend'" [disabled]="attempt.isBusy()" (click)="take(step)">
              {{ step }}
            </button>
          }
        </div>
        @if (asked().length) {
          <tt-resume-question [reports]="asked()" (answered)="answer($event)" />
        } @else if (report(); as lost) {
          <p>Its owner {{ lost.principal }} reported it lost <tt-ago [time]="lost.time" />.</p>
        }
        @if (mayLast()) {
          <p>
            The core has not reported the end of its session. You can end it at the base station. Trimtab can end it only at SD-Core, and
            needs the AMF endpoint of the site's <a [routerLink]="['/targets', target()]" [queryParams]="{ path: core() }">5G core</a> for
            that.
          </p>
        }
        @if (approval(); as id) {
          <p role="status">Nothing has changed yet: <a [routerLink]="['/approvals', id]">a second person has to approve it</a>.</p>
        }
        @if (attempt.failure(); as error) {
          <tt-problem [error]="error" />
        }
      </section>
    }
  `,
  styles: 'section { display: grid; gap: 10px; margin: 16px 0; }',
})
export class SuspendCard {
  private readonly api = inject(Phones);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  protected readonly standing = standingOf;
  protected readonly stepOf = stepOf;
  protected readonly attempt = new Attempt();
  protected readonly approval = linkedSignal<Path, string | undefined>({ source: this.path, computation: () => undefined });
  protected readonly core = computed(() => `${formatPath(this.path().slice(0, -1))}/connectivity-service/core-5g`);
  private readonly place = computed(() => (isEntry(this.path()) ? { target: this.target(), path: this.path() } : undefined));
  protected readonly access = resource({
    params: this.place,
    loader: ({ params }) => this.api.access(params.target, params.path).catch(() => undefined),
  });
  protected readonly phone = resource({
    params: () => this.access.value() && this.place(),
    loader: ({ params, abortSignal }) => this.api.read(params.target, params.path, abortSignal),
  });
  protected readonly shown = latest(this.phone, this.place);
  /** Stays the same while the state of the device is read again and again. */
  private readonly card = computed(
    () => {
      const one = this.shown();
      return one && { name: one.name, card: one.card, cardPath: one.cardPath };
    },
    { equal: (one, other) => JSON.stringify(one) === JSON.stringify(other) },
  );
  private readonly reports = resource({
    params: this.card,
    loader: ({ params, abortSignal }) => this.api.reports(this.target(), [params], abortSignal),
  });
  protected readonly report = computed(() => (this.reports.hasValue() ? this.reports.value().at(0) : undefined));
  protected readonly asked = linkedSignal<unknown, Report[]>({ source: this.card, computation: () => [] });
  protected readonly mayLast = computed(() => {
    const one = this.shown();
    return one !== undefined && isWithdrawn(one) && one.session !== 'ended';
  });
  private readonly renew = renewal(this.phone);

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), this.renew);
    inject(Shortfall).follow(this.mayLast);
    refresh(() => this.phone.reload());
  }

  protected async take(step: Step, isSure = false): Promise<void> {
    const phones = [this.shown()!];
    await this.attempt.run(async () => {
      const reports = step === 'Resume' && !isSure ? await this.api.reports(this.target(), phones) : [];
      if (reports.length) this.asked.set(reports);
      else this.approval.set(await this.api.take(step, this.target(), phones, isSure));
    });
    this.renew();
  }

  protected async answer(isSure: boolean): Promise<void> {
    this.asked.set([]);
    if (isSure) await this.take('Resume', true);
  }
}
