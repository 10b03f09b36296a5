import { Component, computed, inject, input, resource, signal } from '@angular/core';
import { Router, RouterLink } from '@angular/router';
import { Basket } from '@portal/api/basket';
import { Service, Services } from '@portal/api/services';
import { TARGET_NAME } from '@portal/api/targets';
import { Attempt } from '@portal/ui/attempt';
import { ProblemNote } from '@portal/ui/problem-note';
import { offering } from './definitions';

/** Offers a service to an enterprise. It asks for the labels that the template reads. */
@Component({
  selector: 'tt-offer',
  imports: [ProblemNote, RouterLink],
  templateUrl: './offer.html',
  styleUrl: './form.scss',
})
export class OfferPage {
  private readonly api = inject(Services);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly name = input.required<string>();

  protected readonly attempt = new Attempt();
  protected readonly service = resource({ params: this.name, loader: ({ params, abortSignal }) => this.api.get(params, abortSignal) });
  protected readonly labels = computed(() => (this.service.value()?.labels ?? []).filter(label => label !== 'enterprise'));
  protected readonly faults = signal<string[]>([]);

  protected async offer(service: Service, form: HTMLFormElement): Promise<void> {
    const text = (name: string) => (form.elements.namedItem(name) as HTMLInputElement).value.trim();
    const enterprise = text('enterprise');
    const labels = Object.fromEntries(this.labels().map(label => [label, text(`label-${label}`)]));
    this.faults.set([
      ...(TARGET_NAME.pattern.test(enterprise) ? [] : [`Name the enterprise. ${TARGET_NAME.rule}`]),
      ...(service.offers.some(offer => offer.enterprise === enterprise) ? [`${enterprise} has this service already.`] : []),
      ...this.labels().flatMap(label => (labels[label] ? [] : `The template needs the label ${label}.`)),
    ]);
    if (this.faults().length) return;
    if (await this.attempt.run(() => this.basket.add(offering(service, enterprise, labels)))) await this.router.navigate(['/changes']);
  }
}
