import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { RestoreReport, Restores } from '../../api/restores';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { EditsTable } from '../../ui/edits-table';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { MessagePipe } from '../../ui/message-pipe';

/** What the last restore has brought back, and what waits for a decision. */
@Component({
  selector: 'tt-restore-report',
  imports: [Ago, EditsTable, MessagePipe, ProblemNote, RouterLink],
  template: `
    <h1>Restore report</h1>
    @if (report.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="report.reload()" />
    } @else if (report.value(); as one) {
      @if (one.time) {
        <div class="stack">
          <p class="soft">
            Restored from {{ one.source === 'git' ? 'Git' : 'a backup' }} <tt-ago [time]="one.time" />,
            {{ one.held ? 'with' : 'without' }} a hold.
            @if (one.newestChange; as time) {
              The backup's newest change was made <tt-ago [time]="time" />.
            }
          </p>
          <section class="card stack">
            <h2>Who has access</h2>
            <ul>
              @for (entry of one.access; track $index) {
                <li>
                  {{ entry.kind }} <b>{{ entry.name }}</b>: {{ entry.detail | message }}
                </li>
              }
            </ul>
            <p>Remove again what you had removed or revoked, and change passwords again, in <a routerLink="/people">People</a>.</p>
            <p>A target that you had switched to observing since then is managed again.</p>
          </section>
          <section class="card stack">
            <h2>What is paused</h2>
            @for (work of one.paused; track $index) {
              <div class="row">
                <span>{{ work.detail | message }}</span>
                @switch (work.kind) {
                  @case ('workflow') {
                    <a class="button" [routerLink]="['/workflows', work.id]">Resume or stop it</a>
                  }
                  @case ('commit') {
                    <span class="soft">Confirm or undo it at the top of the page.</span>
                  }
                  @default {
                    <button type="button" class="button" [disabled]="attempt.isBusy()" (click)="resume(work.id)">Resume</button>
                  }
                }
              </div>
            } @empty {
              <p class="soft">Nothing.</p>
            }
          </section>
          @for (backend of backends(); track backend.target) {
            <section class="card stack">
              <h2>
                <a [routerLink]="['/targets', backend.target, 'backend']">{{ backend.target }}</a> is {{ backend.sync }}
              </h2>
              @for (path of backend.drift?.revoked; track path) {
                <p>
                  A correction would give access again: <code>{{ path }}</code>
                </p>
              }
              @if (backend.edits.length) {
                <tt-edits-table [edits]="backend.edits" [canUndo]="false" before="There now" absent="not set" after="Restored" />
              } @else {
                <p class="soft">{{ backend.message | message }}</p>
              }
            </section>
          } @empty {
            <p>No backend differs from the restored configuration.</p>
          }
          <p class="soft">What was added to a backend later, such as a SIM card, may not be listed. An import manages it again.</p>
          @if (attempt.failure(); as error) {
            <tt-problem [error]="error" />
          }
          @if (one.acknowledgedBy) {
            <p class="soft">Acknowledged by {{ one.acknowledgedBy }}.</p>
          } @else {
            <p>
              <button type="button" class="button main" [disabled]="attempt.isBusy()" (click)="acknowledge()">
                I have gone through this
              </button>
            </p>
          }
        </div>
      } @else {
        <p class="soft">This server has not been restored.</p>
      }
    }
  `,
  styles: 'li, code { overflow-wrap: anywhere; } h2 a { text-decoration: underline; }',
})
export class RestoreReportPage {
  private readonly api = inject(Restores);
  protected readonly attempt = new Attempt();
  protected readonly report = resource({ loader: ({ abortSignal }) => this.api.report(abortSignal) });
  protected readonly backends = computed(() =>
    (this.report.value()?.backends ?? []).map(one => ({
      ...one,
      edits: (one.drift?.edits ?? []).map(edit => ({ ...edit, target: one.target })),
    })),
  );

  constructor() {
    refresh(() => this.report.reload(), 5000);
  }

  protected resume(work: string): Promise<boolean> {
    return this.decide(() => this.api.resume(work));
  }

  protected acknowledge(): Promise<boolean> {
    return this.decide(() => this.api.acknowledge());
  }

  private decide(request: () => Promise<RestoreReport>): Promise<boolean> {
    return this.attempt.run(async () => this.report.set(await request()));
  }
}
