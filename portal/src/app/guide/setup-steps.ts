import { Component, computed, effect, inject, input, resource } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Configurations } from '../api/configurations';
import { ModelId, Schemas } from '../api/schemas';
import { Basket } from '../api/basket';
import { titleOf } from '../model/names';
import { entryOf, formatPath, near, Path } from '../model/path';
import { keysOf } from '../model/schema';
import { latest } from '../ui/latest';
import { PlaceLink } from '../ui/place-link';
import { ProblemNote } from '../ui/problem-note';
import { GuideForm } from './guide-form';
import { TargetStep } from './target-step';

interface Step {
  name: string;
  /** What it has made. */
  made?: { path: Path; name: string };
  /** Of the steps after the first. */
  guide?: { list: string; title: string; description?: string };
}

/**
 * Leads from nothing to a target that works, through the guides that the model's hints name. A step is done when its list has an entry, so the
 * setup goes on where it was left, in any window.
 */
@Component({
  selector: 'tt-setup-steps',
  imports: [GuideForm, PlaceLink, ProblemNote, RouterLink, TargetStep],
  template: `
    @if (found.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="found.reload()" />
    } @else if (shown(); as setup) {
      <ol aria-label="Steps">
        @for (step of setup.steps; track $index) {
          <li [class.done]="step.made" [attr.aria-current]="step === current() ? 'step' : null">
            <b>{{ step.name }}</b>
            @if (step.made; as made) {
              <tt-place-link [target]="setup.target" [path]="made.path">{{ made.name }}</tt-place-link>
            }
          </li>
        }
        <li [attr.aria-current]="current() ? null : 'step'"><b>Commit</b></li>
      </ol>
      @if (current()?.guide; as guide) {
        <h2>{{ guide.title }}</h2>
        <p class="soft">{{ guide.description }}</p>
        <tt-guide-form [target]="setup.target" [list]="guide.list" [action]="isLast() ? 'Review' : 'Next'">
          @if (basket.count()) {
            <a class="button plain" routerLink="/changes">Stop here and review</a>
          }
        </tt-guide-form>
      } @else if (current(); as step) {
        <tt-target-step [model]="model()" [kind]="step.name" [adapter]="setup.adapter" [choice]="setup.choice" />
      } @else {
        <div class="card row">
          <span class="grow">All steps are done.</span>
          @if (basket.count()) {
            <a class="button main" routerLink="/changes">Review</a>
          }
        </div>
      }
    }
  `,
  styleUrl: './setup-steps.scss',
})
export class SetupSteps {
  private readonly schemas = inject(Schemas);
  private readonly configurations = inject(Configurations);
  private readonly router = inject(Router);
  protected readonly basket = inject(Basket);
  readonly model = input.required<ModelId>();
  /** Empty until the first step has made it. */
  readonly target = input('');

  protected readonly found = resource({
    params: () => ({ model: this.model(), target: this.target(), view: this.basket.view() }),
    loader: async ({ params: { model, target, view }, abortSignal }) => {
      const root = await this.schemas.get(model, '/');
      const steps: Step[] = [{ name: root.title ?? 'Target', made: target ? { path: [], name: target } : undefined }];
      let place: Path = [];
      for (const path of root['x-hint']?.setup ?? []) {
        const [schema, list] = [await this.schemas.get(model, path), near(path, place)];
        const [keys, name] = [keysOf(schema), titleOf(list.at(-1)!.name, schema)];
        const query = { limit: 1, fields: keys.join(','), ...view };
        const [entry] = steps.at(-1)!.made
          ? (await this.configurations.list<Record<string, unknown>>(target, list, query, abortSignal)).entries
          : [];
        if (entry) place = entryOf(list, keys, entry);
        const { title = name, description } = schema['x-hint']?.guide ?? {};
        steps.push({
          name,
          made: entry && { path: place, name: Object.values(place.at(-1)!.keys).join(', ') },
          guide: { list: formatPath(list), title, description },
        });
      }
      return { target, steps, adapter: root['x-hint']?.adapter, choice: root['x-hint']?.['adapter-choice'] };
    },
  });
  protected readonly shown = latest(this.found);
  protected readonly current = computed(() => this.shown()?.steps.find(step => !step.made));
  protected readonly isLast = computed(() => this.current() === this.shown()?.steps.at(-1));

  constructor() {
    // Not on the form's `done`: an event may tell of its changes first, and then the form is gone.
    let wasLast = false;
    effect(() => {
      if (!this.shown()) return;
      if (wasLast && !this.current() && this.basket.count()) void this.router.navigate(['/changes']);
      wasLast = this.isLast();
    });
  }
}
