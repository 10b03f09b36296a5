import { Component, computed, inject, input, output, resource, signal } from '@angular/core';
import { Attention } from '../../frame/attention';
import { isSevere, SimilarAlarms, titleOf } from '../../model/alarms';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { AlarmRow } from './alarm-row';
import { MessagePipe } from '../../ui/message-pipe';

/** Many alarms of one type and one value of a label. They are read when somebody unfolds them. */
@Component({
  selector: 'tt-alarm-group',
  imports: [AlarmRow, MessagePipe, Pill, ProblemNote],
  template: `
    <div class="head">
      <tt-pill [tone]="tone()">{{ group().severity }}</tt-pill>
      <h3>{{ title() }}</h3>
    </div>
    <p class="soft">For example: {{ group().text | message }}</p>
    <details (toggle)="isOpen.set($any($event.target).open)">
      <summary>Each of the {{ group().count }}</summary>
      @if (members.error(); as error) {
        <tt-problem [error]="error" canRetry (retry)="members.reload()" />
      } @else if (shown(); as list) {
        <ul>
          @for (alarm of list.alarms; track alarm.path) {
            <li><tt-alarm-row [alarm]="alarm" (changed)="changed.emit()" /></li>
          }
        </ul>
        @if (list.total - list.alarms.length; as more) {
          <p class="soft">and {{ more }} more; a selector narrows them</p>
        }
      }
    </details>
  `,
  styleUrl: './alarm-row.scss',
})
export class AlarmGroup {
  private readonly attention = inject(Attention);
  readonly group = input.required<SimilarAlarms>();
  readonly selector = input('');
  readonly changed = output();

  protected readonly isOpen = signal(false);
  protected readonly title = computed(() => titleOf(this.group(), this.attention.label()));
  protected readonly tone = computed(() => (isSevere(this.group().severity) ? 'bad' : 'waiting'));
  /** Read again with each poll, which brings another object. */
  protected readonly members = resource({
    params: () => (this.isOpen() ? this.group() : undefined),
    loader: ({ params, abortSignal }) => this.attention.list(false, abortSignal, this.selector(), params.id),
  });
  protected readonly shown = latest(this.members);
}
