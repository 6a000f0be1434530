// Keeps the month of the faulty update within the months that are simulated.
document.addEventListener('change', ({ target }) => {
  if (target.name === 'firstMonth') {
    const faulty = target.form.elements.faultyMonth;
    [...faulty.options].forEach(month => month.disabled = month.value < target.value);
    faulty.value = target.selectedOptions[0].dataset.faulty;
  } else if (target.name === 'faultyMonth') {
    target.form.elements.faulty.checked = true;
  }
});
