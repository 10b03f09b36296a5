import { Component, computed, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events } from '../../api/events';
import { Model, Models } from '../../api/models';
import { formatPath, parsePath } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { Icon } from '../../ui/icon';
import { Pill, Tone } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { MessagePipe } from '../../ui/message-pipe';

const CODE: Record<string, { tone: Tone; text: string }> = {
  none: { tone: 'neutral', text: 'no code' },
  connected: { tone: 'good', text: 'code answers' },
  away: { tone: 'bad', text: 'code does not answer' },
};

/** What can be configured here is what these models say. */
@Component({
  selector: 'tt-models',
  imports: [Icon, MessagePipe, Pill, ProblemNote, RouterLink],
  templateUrl: './models.html',
  styles: '.card, tt-problem { margin-top: 16px; }',
})
export class ModelsPage {
  private readonly api = inject(Models);
  protected readonly attempt = new Attempt();
  protected readonly all = resource({ loader: ({ abortSignal }) => this.api.list(abortSignal) });
  protected readonly models = computed(() => (this.all.hasValue() ? this.all.value() : []).map(model => ({ ...model, code: CODE[model.state?.plugin ?? ''] })));

  constructor() {
    inject(Events).on(
      ({ name }) => name === 'model' || name === 'model-gone',
      renewal(this.all),
    );
  }

  /** Where the server says what is configured for a model, such as its plugin host. */
  protected settings({ name, version }: Model): { path: string } {
    return { path: formatPath([...parsePath('/system/models'), { name: 'model', keys: { name, version } }]) };
  }

  protected async remove(model: Model): Promise<void> {
    await this.attempt.run(async () => {
      await this.api.remove(model);
      this.all.reload();
    });
  }
}
