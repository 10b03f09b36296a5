import { JsonPipe } from '@angular/common';
import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Session } from '../../api/session';
import { SYSTEM } from '../../api/targets';
import { Decision, INSTANCES, Step, Workflows } from '../../api/workflows';
import { label } from '../../model/names';
import { writeAccess } from '../../ui/access';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { Drawing } from './drawing';
import { WorkflowStatus } from './status';
import { standing } from './words';
import { MessagePipe } from '../../ui/message-pipe';

const RESULTS: Record<Step['result'], { tone: Tone; text: string }> = {
  done: { tone: 'good', text: 'done' },
  unchanged: { tone: 'neutral', text: 'nothing to do' },
  skipped: { tone: 'neutral', text: 'not needed' },
  failed: { tone: 'bad', text: 'failed' },
};

/** One instance: where it stands, what it did, and what people can do about it. */
@Component({
  selector: 'tt-workflow-instance',
  imports: [Ago, Drawing, JsonPipe, MessagePipe, Pill, ProblemNote, RouterLink, WorkflowStatus],
  templateUrl: './instance.html',
  styleUrl: './instance.scss',
})
export class WorkflowInstancePage {
  private readonly api = inject(Workflows);
  private readonly session = inject(Session);
  readonly id = input.required<string>();
  protected readonly results = RESULTS;
  protected readonly standing = standing;
  protected readonly attempt = new Attempt();
  /** What somebody is about to do, which needs a reason. */
  protected readonly choice = signal<'skip' | 'cancel' | null>(null);
  protected readonly reason = signal('');
  /** Whether stopping it undoes what it has changed. */
  protected readonly undo = signal(true);

  protected readonly instance = resource({ params: () => this.id(), loader: ({ params, abortSignal }) => this.api.instance(params, abortSignal) });
  protected readonly shown = latest(this.instance, this.id);
  protected readonly isOpen = computed(() => ['running', 'failed'].includes(this.shown()?.status ?? ''));
  private readonly steer = writeAccess(signal(SYSTEM), signal(INSTANCES));
  protected readonly maySteer = computed(() => this.steer() === 'all');
  protected readonly mayAnswer = computed(() => this.session.person()?.groups.includes(this.shown()?.waiting?.group ?? ''));

  constructor() {
    refresh(() => this.isOpen() && this.instance.reload());
  }

  protected name({ task }: Step): string {
    return label(task.split('/').at(-1)!);
  }

  protected took({ began, ended }: Step): string {
    const seconds = (Date.parse(ended) - Date.parse(began)) / 1000;
    return seconds < 0.1 ? 'no time' : seconds < 90 ? `${seconds.toFixed(1)} s` : `${Math.round(seconds / 60)} min`;
  }

  protected confirm(): Promise<void> {
    return this.choice() === 'skip' ? this.decide('skip', { reason: this.reason() }) : this.decide('cancel', { reason: this.reason(), compensate: this.undo() });
  }

  protected async decide(decision: Decision, body: object): Promise<void> {
    await this.attempt.run(async () => {
      this.instance.set(await this.api.decide(this.id(), decision, body));
      this.choice.set(null);
      this.reason.set('');
    });
  }
}
