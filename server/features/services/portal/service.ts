import { Component, computed, inject, input, resource } from '@angular/core';
import { MatMenuModule } from '@angular/material/menu';
import { Router, RouterLink } from '@angular/router';
import { Basket } from '@portal/api/basket';
import { Events } from '@portal/api/events';
import { Services } from '@portal/api/services';
import { entryTitle } from '@portal/model/names';
import { parsePath } from '@portal/model/path';
import { Attempt } from '@portal/ui/attempt';
import { Empty } from '@portal/ui/empty';
import { latest } from '@portal/ui/latest';
import { PlaceLink } from '@portal/ui/place-link';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { renewal } from '@portal/ui/renewal';
import { actionsOf, InstanceAction } from './instance-actions';
import { InstanceStatus } from './instance-status';
import { OrderButton } from './order-button';
import { MessagePipe } from '@portal/ui/message-pipe';

const PAGE_SIZE = 50;

/** One service: its instances, their status, and what can be done with each. */
@Component({
  selector: 'tt-service',
  imports: [Empty, InstanceStatus, MatMenuModule, MessagePipe, OrderButton, PlaceLink, ProblemNote, RouterLink],
  templateUrl: './service.html',
  styles: `
    .card,
    tt-problem,
    .pages {
      margin-top: 16px;
    }
    .actions {
      justify-content: flex-end;
    }
    td li + li {
      margin-top: 4px;
    }
  `,
})
export class ServicePage {
  private readonly api = inject(Services);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly name = input.required<string>();
  /** Where the previous page of instances ended. */
  readonly after = input<string>();

  protected readonly attempt = new Attempt();
  protected readonly service = resource({ params: this.name, loader: ({ params, abortSignal }) => this.api.get(params, abortSignal) });
  protected readonly instances = resource({
    params: () => (this.service.hasValue() && !this.service.value().problem ? { name: this.name(), after: this.after() } : undefined),
    loader: ({ params: { name, after }, abortSignal }) => this.api.instances(name, { after, limit: PAGE_SIZE }, abortSignal),
  });
  protected readonly shown = latest(this.instances, this.name);
  protected readonly rows = computed(() =>
    (this.shown()?.instances ?? []).map(instance => {
      const place = parsePath(instance.path);
      return {
        ...instance,
        place,
        title: entryTitle({}, place.at(-1)!.keys),
        offer: this.service.value()?.offers.find(({ target }) => target === instance.target),
        hasHiddenValues: instance.targets.reduce((sum, { values }) => sum + values, 0) < instance.values,
        isChanged: this.basket.touches(instance.target, place),
        actions: actionsOf(instance),
      };
    }),
  );

  constructor() {
    inject(Events).on(({ name }) => name === 'transaction', renewal(this.service));
    refresh(() => this.instances.reload()); // no event tells of the backends of targets that the user may not read
  }

  protected async review({ operation }: InstanceAction): Promise<void> {
    if (await this.attempt.run(() => this.basket.add([operation]))) await this.router.navigate(['/changes']);
  }
}
