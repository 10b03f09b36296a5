import { Component, inject, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Events } from '@portal/api/events';
import { Service, Services } from '@portal/api/services';
import { Session } from '@portal/api/session';
import { Empty } from '@portal/ui/empty';
import { ProblemNote } from '@portal/ui/problem-note';
import { renewal } from '@portal/ui/renewal';
import { OrderButton } from './order-button';

/** The catalogue: a card for each service. */
@Component({
  selector: 'tt-services',
  imports: [Empty, OrderButton, ProblemNote, RouterLink],
  template: `
    <div class="row">
      <h1>Services</h1>
      <div class="grow"></div>
      @if (session.isAdministrator()) {
        <a class="button" routerLink="/new-service">Add service</a>
      }
    </div>
    <p class="soft">Pick one and fill in a short form. You see what it will change before you commit.</p>
    @if (all.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="all.reload()" />
    } @else if (all.value()?.length) {
      <ul class="catalogue">
        @for (service of all.value(); track service.name) {
          <li class="card">
            <h2>
              <a [routerLink]="['/services', service.name]">{{ service.title || service.name }}</a>
            </h2>
            <p class="soft">{{ service.description }}</p>
            <div class="row">
              <tt-order-button [service]="service" />
              @if (instances(service); as count) {
                <a [routerLink]="['/services', service.name]">{{ count }} {{ count === 1 ? 'instance' : 'instances' }}</a>
              }
            </div>
          </li>
        }
      </ul>
    } @else if (all.hasValue()) {
      <div class="card">
        <tt-empty title="No services yet">
          @if (session.isAdministrator()) {
            A service is a folder with a model and a template. There are some in examples/services.
          } @else {
            Administrators of the server offer them to your enterprise.
          }
        </tt-empty>
      </div>
    }
  `,
  styles: ':host > .card, tt-problem { margin-top: 16px; }',
})
export class ServicesPage {
  private readonly api = inject(Services);
  protected readonly session = inject(Session);
  protected readonly all = resource({ loader: ({ abortSignal }) => this.api.list(abortSignal) });

  constructor() {
    inject(Events).on(({ name }) => name === 'transaction', renewal(this.all));
  }

  protected instances({ offers }: Service): number {
    return offers.reduce((sum, offer) => sum + offer.instances, 0);
  }
}
