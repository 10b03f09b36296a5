import { Component, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Git } from './git-api';
import { Ago } from '@portal/ui/ago';
import { Attempt } from '@portal/ui/attempt';
import { Empty } from '@portal/ui/empty';
import { Pill } from '@portal/ui/pill';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { AddSetting } from '@portal/ui/add-setting';

/** The repositories: what has been seen, applied and written, what is wrong, and the latched values. */
@Component({
  selector: 'tt-git',
  imports: [AddSetting, Ago, Empty, Pill, ProblemNote, RouterLink],
  templateUrl: './git.html',
  styles: `
    .card,
    tt-problem {
      margin-top: 16px;
    }
    dl {
      display: grid;
      grid-template-columns: max-content minmax(0, 1fr);
      gap: 5px 16px;
    }
    dt {
      color: var(--soft);
    }
    dd,
    li,
    td,
    p {
      overflow-wrap: anywhere;
    }
    .wrong {
      color: var(--bad);
    }
  `,
})
export class GitPage {
  private readonly git = inject(Git);
  protected readonly all = resource({ loader: ({ abortSignal }) => this.git.repositories(abortSignal) });
  protected readonly attempt = new Attempt();

  constructor() {
    refresh(() => this.all.reload());
  }

  protected short(commit?: string): string {
    return commit?.slice(0, 10) ?? 'nothing';
  }

  protected async sync(name: string): Promise<void> {
    await this.attempt.run(() => this.git.sync(name));
    this.all.reload();
  }

  protected async accept(name: string, commit: string): Promise<void> {
    await this.attempt.run(() => this.git.accept(name, commit));
    this.all.reload();
  }
}
