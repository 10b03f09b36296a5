import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Problem } from '@portal/api/problem';
import { formatPath, Path } from '@portal/model/path';
import { Attempt } from '@portal/ui/attempt';
import { latest } from '@portal/ui/latest';
import { Pill } from '@portal/ui/pill';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { Phones, Report, SitePhone, Step } from './phones';
import { ResumeQuestion } from './resume-question';
import { standingOf } from './standing';

/** Each device takes two requests. */
const DEVICES_MAX = 100;

/** Suspends or resumes the ticked devices in one transaction, and shows for each whether it is on the network. */
@Component({
  selector: 'tt-suspend-selected',
  imports: [Pill, ProblemNote, ResumeQuestion, RouterLink],
  template: `
    @if (access.value() === 'change') {
      <div class="row">
        <button type="button" class="button danger" [disabled]="attempt.isBusy()" (click)="take('Suspend')">Suspend</button>
        <button type="button" class="button" [disabled]="attempt.isBusy()" (click)="take('Resume')">Resume</button>
        <span class="soft">These two take effect at once.</span>
      </div>
      @if (asked().length) {
        <tt-resume-question [reports]="asked()" (answered)="answer($event)" />
      }
      @if (attempt.failure() ?? phones.error(); as error) {
        <tt-problem [error]="error" />
      }
      @if (approval(); as id) {
        <p role="status">Nothing has changed yet: <a [routerLink]="['/approvals', id]">a second person has to approve it</a>.</p>
      }
      @if (shown(); as all) {
        <ul aria-label="Result">
          @for (one of all; track $index) {
            <li class="row">
              {{ one.name }} <tt-pill [tone]="standing(one).tone">{{ standing(one).text }}</tt-pill>
            </li>
          }
        </ul>
      }
    }
  `,
  styles: ':host { display: contents; } ul { display: grid; gap: 4px; }',
})
export class SuspendSelected {
  private readonly api = inject(Phones);
  readonly target = input.required<string>();
  readonly entries = input.required<Path[]>();

  protected readonly standing = standingOf;
  protected readonly attempt = new Attempt();
  protected readonly approval = signal<string | undefined>(undefined);
  protected readonly access = resource({
    params: () => this.target(),
    loader: ({ params }) => this.api.access(params, this.entries()[0]).catch(() => undefined),
  });
  private readonly ticked = computed(() => this.entries().map(formatPath).join());
  protected readonly asked = linkedSignal<string, Report[]>({ source: this.ticked, computation: () => [] });
  /** The devices of the last step, until others are ticked. */
  private readonly changed = linkedSignal<string, Path[] | undefined>({
    source: this.ticked,
    computation: (ticked, previous) => (ticked === previous?.source ? previous.value : undefined),
  });
  protected readonly phones = resource({ params: this.changed, loader: ({ params, abortSignal }) => this.read(params, abortSignal) });
  protected readonly shown = latest(this.phones, this.changed);

  constructor() {
    refresh(() => this.phones.reload(), 3000);
  }

  protected async take(step: Step, isSure = false): Promise<void> {
    const entries = this.entries();
    await this.attempt.run(async () => {
      if (entries.length > DEVICES_MAX)
        throw Problem.local(`Tick at most ${DEVICES_MAX} devices. For more, edit the status of their SIM cards.`);
      const phones = await this.read(entries);
      const reports = step === 'Resume' && !isSure ? await this.api.reports(this.target(), phones) : [];
      this.asked.set(reports);
      if (reports.length) return;
      this.approval.set(await this.api.take(step, this.target(), phones, isSure));
      this.changed.set([...entries]);
    });
  }

  protected async answer(isSure: boolean): Promise<void> {
    this.asked.set([]);
    if (isSure) await this.take('Resume', true);
  }

  private read(entries: Path[], signal?: AbortSignal): Promise<SitePhone[]> {
    return Promise.all(entries.map(path => this.api.read(this.target(), path, signal)));
  }
}
